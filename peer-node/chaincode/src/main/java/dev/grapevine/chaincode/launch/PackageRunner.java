package dev.grapevine.chaincode.launch;

import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_CONNECTED;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_LAUNCH_DURATION;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_LAUNCH_FAILURES;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.CHAINCODE_LAUNCH_TIMEOUTS;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.LaunchStatus.Phase;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.metrics.Metric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine of one package, with the states of {@link Phase}. A package has one launch at a time, and a launch starts its instance only
 * when the previous instance has stopped. A package that a channel uses is launched again after a backoff, as often as its {@link Build} allows; a proposal does not wait for that.
 * On the loop only, except for {@link #stream} and {@link #status}.
 */
final class PackageRunner {
    private static final Logger log = LoggerFactory.getLogger(PackageRunner.class);

    /** Time for proposals that have just looked up the previous definition to begin their transactions. A later one launches the package again. */
    private static final Duration LINGER = Duration.ofMillis(50);

    private static final String UNUSED = "no channel uses the package";
    private static final String DORMANT = "; the next proposal starts the chaincode again";
    private static final String STALLED = "the chaincode has not answered its last transaction within"
            + " chaincode.executetimeout; see its log, and restart it if it hangs";

    /** One attempt to run the chaincode, from the build to the end of its stream. */
    private final class Launch {
        final CompletableFuture<ChaincodeStream> ready = new CompletableFuture<>();
        final long begun = loop.nanoTime();
        final Scheduler.Timer timeout = loop.schedule(context.startTimeout(), () -> timedOut(this));
        boolean awaited;

        @Nullable
        Build built;

        @Nullable
        CompletableFuture<Instance> instance;

        Duration longestBackoff() {
            return built == null ? CrashLoop.LONGEST : built.longestBackoff();
        }
    }

    private final PackageId id;
    private final LaunchContext context;
    private final Scheduler loop;
    private final PackageBuild build;

    private @Nullable Launch launch;
    private CrashLoop backoff = new CrashLoop();
    private Scheduler.@Nullable Timer retry;
    private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);
    private boolean used;

    /** Whether a failed package is left alone until a proposal arrives. */
    private boolean dormant;

    /** Whether a launch has created series since they were last removed. */
    private boolean hasMetrics;

    private String failure = "";
    private long runningSince;

    private volatile @Nullable ChaincodeStream stream;
    private volatile LaunchStatus status = LaunchStatus.STOPPED;

    PackageRunner(PackageId id, LaunchContext context) {
        this.id = id;
        this.context = context;
        this.loop = context.loop();
        this.build = new PackageBuild(id, context, this::publish);
    }

    PackageBuild build() {
        return build;
    }

    /** The open stream; empty if the chaincode is not running. */
    Optional<ChaincodeStream> stream() {
        return Optional.ofNullable(stream).filter(ChaincodeStream::isOpen);
    }

    LaunchStatus status() {
        return stream().filter(ChaincodeStream::isStalled).isPresent()
                ? new LaunchStatus(Phase.RUNNING, STALLED, false)
                : status;
    }

    /** The stream for a proposal. It fails with an {@link EndorsementException}. */
    CompletableFuture<ChaincodeStream> open() {
        if (launch != null && stream != null && !stream.isOpen()) {
            disconnected(launch, stream.ended().getNow(""));
        }
        Launch current = launch == null ? begin() : launch;
        current.awaited = true;
        return current.ready;
    }

    /** The build for a proposal that needs it before the launch. It fails as {@link #open} would. */
    CompletableFuture<Build> built() {
        CompletableFuture<Build> result = build.get().copy();
        Scheduler.Timer timeout = loop.schedule(context.startTimeout(), () -> result.completeExceptionally(timeout()));
        return result.whenComplete((built, error) -> timeout.cancel()).exceptionally(error -> {
            throw forClients(LaunchException.of("", error));
        });
    }

    /** Launches the package when a channel begins to use it, and stops it when none does and its transactions have ended. */
    void use(boolean byAnyChannel) {
        used = byAnyChannel;
        Launch current = launch;
        if (used && current == null && retry == null && !dormant) {
            begin();
        } else if (!used && current != null) {
            loop.schedule(LINGER, () -> release(current));
        } else if (!used) {
            cancelRetry();
            publish();
            removeMetrics();
        }
    }

    private void release(Launch unused) {
        boolean busy = stream == null ? unused.awaited : !stream.isIdle();
        if (!used && launch == unused && !busy) {
            log.info("Stopping chaincode: package={} reason={}", id, UNUSED);
            stop(UNUSED);
            removeMetrics();
        }
    }

    private void removeMetrics() {
        if (hasMetrics) {
            hasMetrics = false;
            context.meters().remove("chaincode", id.text());
        }
    }

    /** Ends the backoff, because the cause of the failures has probably been fixed. */
    void retryNow() {
        if (retry != null || dormant) {
            begin();
        }
    }

    void stop(String reason) {
        used = false;
        failure = "";
        backoff = new CrashLoop();
        cancelRetry();
        if (launch != null) {
            end(launch, new LaunchException("", reason), Instance::stop);
        }
        publish();
    }

    /** Completes when all instances that have been told to stop are gone. */
    CompletableFuture<Void> stopped() {
        return stopped;
    }

    private Launch begin() {
        cancelRetry();
        Launch next = new Launch();
        launch = next;
        hasMetrics = true;
        during(next, build.get(), (built, error) -> {
            if (built == null) {
                failed(next, error);
                return;
            }
            next.built = built;
            backoff.started();
            CompletableFuture<Instance> instance =
                    stopped.thenApplyAsync(gone -> start(next, built), context.threads());
            next.instance = instance;
            during(next, instance.thenCompose(Instance::ready), (open, cause) -> {
                if (open == null) {
                    build.forgetIfItCanVanish();
                    failed(next, cause);
                } else {
                    registered(next, open);
                }
            });
        });
        publish();
        return next;
    }

    /** Handles an outcome on the loop, unless the launch has ended meanwhile. */
    private <T> void during(Launch current, CompletableFuture<T> outcome, BiConsumer<@Nullable T, Throwable> handler) {
        CompletableFuture<T> unused = outcome.whenComplete((value, error) -> loop.execute(() -> {
            if (launch == current) {
                handler.accept(value, error);
            }
        }));
    }

    private static Instance start(Launch current, Build built) {
        try {
            if (current.ready.isDone()) {
                throw new IOException("the launch has been abandoned");
            }
            return built.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void registered(Launch current, ChaincodeStream open) {
        log.info("Chaincode connected: package={}", id);
        current.timeout.cancel();
        measure(current, true);
        failure = "";
        runningSince = loop.nanoTime();
        connected(open);
        current.ready.complete(open);
        during(current, open.ended(), (reason, never) -> disconnected(current, String.valueOf(reason)));
    }

    private void timedOut(Launch current) {
        failed(current, timeout(), CHAINCODE_LAUNCH_TIMEOUTS);
    }

    private LaunchException timeout() {
        String reason = build.isInProgress()
                ? "the build has not finished within chaincode.startuptimeout, and goes on"
                : "the chaincode has not registered within chaincode.startuptimeout; see its log, and check that"
                        + " the address of a service is that of a chaincode, or that a launched chaincode can reach"
                        + " peer.chaincodeAddress";
        return new LaunchException("timeout expired while starting chaincode " + id + " for transaction", reason);
    }

    private void failed(Launch current, Throwable error) {
        failed(current, error, CHAINCODE_LAUNCH_FAILURES);
    }

    private void failed(Launch current, Throwable error, Metric<Meters.Counter> counter) {
        LaunchException cause = LaunchException.of("error starting container: error starting container", error);
        measure(current, false);
        counter.in(context.meters(), id.text()).increment();
        Duration wait = backoff.afterFailure(current.longestBackoff());
        recover(current, cause, wait.compareTo(build.untilRetry()) > 0 ? wait : build.untilRetry());
    }

    private void disconnected(Launch current, String reason) {
        Duration uptime = Duration.ofNanos(loop.nanoTime() - runningSince);
        recover(current, new LaunchException("", reason), backoff.afterCrash(uptime, current.longestBackoff()));
    }

    private void recover(Launch current, LaunchException cause, Duration wait) {
        // The log names a failure once, however often the launch is repeated.
        boolean isNew = !cause.reason().equals(failure);
        failure = cause.reason();
        dormant = used && !mayRestart(current);
        if (used && !dormant) {
            retry = loop.schedule(wait, this::begin);
        }
        end(current, cause, Instance::stopAfterFailure);
        if (isNew) {
            log.warn("Chaincode is unavailable: package={} reason={}", id, Printable.lines(status.failure()));
            logOutput(current);
        } else if (dormant && !current.awaited) {
            log.warn("Chaincode keeps failing, and is not started again until a proposal arrives: package={}", id);
        }
    }

    /** A failed build is always repeated, because its package is not announced and so attracts no proposals. */
    private boolean mayRestart(Launch failed) {
        Build built = failed.built;
        return built == null
                || (backoff.starts() < built.unaskedStarts() && (stream == null || built.restartsAfterCrash()));
    }

    private void logOutput(Launch current) {
        if (current.instance != null) {
            CompletableFuture<Void> unused = current.instance.thenAcceptBoth(
                    stopped,
                    (instance, gone) -> instance.lastOutput()
                            .lines()
                            .forEach(line -> log.warn("Chaincode failure: package={} {}", id, Printable.of(line))));
        }
    }

    private void end(
            Launch current, LaunchException cause, BiFunction<Instance, String, CompletableFuture<Void>> stop) {
        launch = null;
        current.timeout.cancel();
        connected(null);
        current.ready.completeExceptionally(forClients(cause));
        if (current.instance != null) {
            stopped = current.instance
                    .thenComposeAsync(instance -> stop.apply(instance, cause.reason()), context.threads())
                    .exceptionally(neverStarted -> null);
        }
    }

    private EndorsementException forClients(LaunchException cause) {
        return new EndorsementException("could not launch chaincode " + id + ": " + cause.getMessage());
    }

    private void cancelRetry() {
        dormant = false;
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }

    private void measure(Launch current, boolean success) {
        CHAINCODE_LAUNCH_DURATION
                .in(context.meters(), id.text(), Boolean.toString(success))
                .observe((loop.nanoTime() - current.begun) / 1e9);
    }

    private void publish() {
        status = new LaunchStatus(phase(), dormant ? failure + DORMANT : failure, build.hasFailed());
    }

    private void connected(@Nullable ChaincodeStream open) {
        stream = open;
        CHAINCODE_CONNECTED.in(context.meters(), id.text()).set(open == null ? 0 : 1);
        publish();
    }

    private Phase phase() {
        if (stream != null) {
            return Phase.RUNNING;
        }
        if (build.isInProgress()) {
            return Phase.BUILDING;
        }
        if (launch != null) {
            return Phase.LAUNCHING;
        }
        return failure.isEmpty() ? Phase.STOPPED : Phase.FAILED;
    }
}
