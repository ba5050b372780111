package dev.grapevine.cli.node;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a service until SIGTERM or SIGINT, and then takes it down in good order. */
final class Termination {
    private static final long PERIOD_SECONDS = 5;

    private Termination() {}

    /** Starts a service. */
    @FunctionalInterface
    interface Start {
        void run() throws IOException;
    }

    /** Returns when the process is told to end, after {@code takeDown} has run. */
    static void await(Runnable takeDown) throws IOException {
        run(() -> {}, () -> {}, new Semaphore(0), takeDown);
    }

    /**
     * Starts a service that has to see to something now and then, and waits for the end likewise.
     *
     * @param meanwhile runs every five seconds; what it throws ends the waiting
     * @param now runs {@code meanwhile} at once, for each permit
     * @param takeDown runs once: after a signal, even one that arrives during the start, or after a failure
     */
    static void run(Start start, Runnable meanwhile, Semaphore now, Runnable takeDown) throws IOException {
        AtomicBoolean ending = new AtomicBoolean();
        CountDownLatch down = new CountDownLatch(1);
        Runnable end = () -> {
            if (!ending.getAndSet(true)) {
                now.release();
                try {
                    takeDown.run();
                } finally {
                    LogSetup.flush();
                    down.countDown();
                }
            }
            Uninterruptibles.awaitUninterruptibly(down);
        };
        Runtime.getRuntime().addShutdownHook(new Thread(end, "shutdown"));
        try {
            start.run();
            while (!ending.get()) {
                boolean unused = now.tryAcquire(PERIOD_SECONDS, TimeUnit.SECONDS);
                if (!ending.get()) {
                    meanwhile.run();
                }
            }
        } catch (IOException | RuntimeException e) {
            // A start that the signal has cancelled is no failure.
            if (!ending.get()) {
                throw e;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            end.run();
        }
    }
}
