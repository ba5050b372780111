package dev.grapevine.cli.warmup;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.grapevine.gossipservice.health.WarmUpHold;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Exercise} in the background while CPU time and memory are spare, and without pauses while a sibling serves the clients.
 * Whatever goes wrong in it only ends it.
 *
 * <p>The warm-up runs while the CPU is idle. Lowering its priority would not work, because the real peer needs the same compiler threads.
 *
 * <p>The warm-up runs two ordinary peers in this process. A second process would not help, because JVMs cannot share compiled code.
 *
 * <p>The warm-up ends after 40 s of CPU time, three minutes after the start, or when 60 % of the heap limit is in use.
 * It does not begin without 300 MB of spare memory, 64 MB in the temporary directory, room for 100 more threads, and
 * spare file descriptors.
 */
public final class WarmUp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    /** A round has a block and about 25 calls. Further rounds cost far more CPU time than they save the peer's first clients. */
    private static final int ROUNDS = 60;

    /** With the profiles of the CDS archive, the JVM compiles a method as soon as the classes that it uses are initialised. */
    private static final int ROUNDS_WITH_PROFILES = 10;

    private static final long LEAST_HEAP = 96L << 20;
    private static final double MOST_OF_HEAP = 0.6;

    /** With this many times the open files as the limit, the two throw-away ledgers cannot keep a real one from opening. */
    private static final int SPARE_FILES = 8;

    private static final long STOP_SECONDS = 3;

    private final LongSupplier work;
    private final Supplier<WarmUpHold> holds;
    private final Runnable trim;
    private final Thread thread = new Thread(this::run, "grapevine-warm-up");
    private volatile boolean closed;
    private boolean wasHeld;

    /**
     * Creates a warm-up that does nothing before {@link #start}.
     *
     * @param work returns a number that changes whenever the real peer has served a client or committed a block
     * @param trim returns unused heap to the system. It runs after a complete warm-up, when the peer has just been idle
     */
    public WarmUp(LongSupplier work, Supplier<WarmUpHold> holds, Runnable trim) {
        this.holds = holds;
        this.trim = trim;
        this.work = work;
        thread.setDaemon(true);
    }

    /** Returns at once. */
    public void start() {
        thread.start();
    }

    private void run() {
        try {
            Processors processors = new Processors(Path.of("/"));
            double quota = processors.quota();
            Optional<String> obstacle = obstacle(quota);
            if (obstacle.isPresent()) {
                LOG.debug("Warm-up skipped: {}", obstacle.get());
                return;
            }
            Turns turns = new Turns(processors.count(), quota, sample(processors), new SplittableRandom());
            WarmUpHold hold = holds.get();
            Exercise exercise = new Exercise(() -> awaitTurn(turns, processors, hold));
            String outcome = runMuted(exercise, hold);
            if (!closed) {
                LOG.info(
                        "Warm-up ended: blocks={} proposals={} reason={}",
                        exercise.blocks(),
                        exercise.proposals(),
                        outcome);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Warm-up skipped: the system does not report its load", e);
        }
    }

    private static Optional<String> obstacle(double quota) throws IOException {
        if (quota < 1) {
            return Optional.of("the CPU quota is below one core");
        }
        if (Runtime.getRuntime().maxMemory() < LEAST_HEAP) {
            return Optional.of("the heap is too small");
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getOpenFileDescriptorCount() * SPARE_FILES > system.getMaxFileDescriptorCount()) {
            return Optional.of("file descriptors are scarce");
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Optional<String> shortage =
                Headroom.shortage(Path.of("/"), temporary.toFile().getUsableSpace());
        if (shortage.isPresent()) {
            return shortage;
        }
        // Whoever switches that compiler off prefers little memory to speed.
        String level = option("TieredStopAtLevel");
        return level.equals("4") ? Optional.empty() : Optional.of("the optimising compiler is off");
    }

    /** The option stays set if the JVM has rejected the archive, but the JVM then does not report class sharing. */
    private static boolean hasProfiles() {
        return option("UnlockDiagnosticVMOptions").equals("true")
                && option("AOTReplayTraining").equals("true")
                && System.getProperty("java.vm.info", "").contains("sharing");
    }

    private static String option(String name) {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption(name)
                .getValue();
    }

    /** Returns why the exercise has ended. */
    private String runMuted(Exercise exercise, WarmUpHold hold) {
        hold.request();
        Muting.begin();
        try {
            exercise.run(Path.of(System.getProperty("java.io.tmpdir")), hasProfiles() ? ROUNDS_WITH_PROFILES : ROUNDS);
            // The clients that are about to arrive would only grow the heap again.
            if (!wasHeld) {
                trim.run();
            }
            return "it is complete";
        } catch (CancellationException e) {
            return String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            return "the peer is stopping";
        } catch (IOException | ExecutionException | TimeoutException | RuntimeException | LinkageError e) {
            return "it has failed, which does not affect the peer: " + e;
        } finally {
            Muting.end();
            hold.release();
        }
    }

    private Turns.Sample sample(Processors processors) throws IOException {
        return new Turns.Sample(
                (double) System.nanoTime() / TimeUnit.SECONDS.toNanos(1), processors.times(), work.getAsLong());
    }

    private void awaitTurn(Turns turns, Processors processors, WarmUpHold hold)
            throws IOException, InterruptedException {
        while (true) {
            if (closed) {
                throw new InterruptedException();
            }
            Runtime heap = Runtime.getRuntime();
            if (heap.totalMemory() - heap.freeMemory() > MOST_OF_HEAP * heap.maxMemory()) {
                throw new CancellationException("the peer needs the heap");
            }
            if (hold.isHolding()) {
                wasHeld = true;
                return;
            }
            if (wasHeld) {
                throw new CancellationException("the clients need the peer");
            }
            boolean allowed = turns.allows(sample(processors));
            Optional<String> end = turns.end();
            if (end.isPresent()) {
                throw new CancellationException(end.get());
            }
            if (allowed) {
                return;
            }
            LockSupport.parkNanos(Turns.WINDOW.toNanos());
        }
    }

    /** Ends the warm-up, and waits a few seconds at most until its peers have stopped and its files are gone. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Uninterruptibles.joinUninterruptibly(thread, STOP_SECONDS, TimeUnit.SECONDS);
    }
}
