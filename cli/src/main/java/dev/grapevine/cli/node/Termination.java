package dev.grapevine.cli.node;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Waits for SIGTERM or SIGINT and then takes a service down in good order. */
final class Termination {
    private static final long PERIOD_SECONDS = 30;

    private Termination() {}

    /** Returns when the process is told to end, after {@code takeDown} has run. */
    static void await(Runnable takeDown) {
        await(() -> {}, new Semaphore(0), takeDown);
    }

    /**
     * Waits for the end likewise, for a service that has to see to something now and then.
     *
     * @param meanwhile runs every half a minute; what it throws ends the waiting
     * @param now runs {@code meanwhile} at once, for each permit
     */
    static void await(Runnable meanwhile, Semaphore now, Runnable takeDown) {
        AtomicBoolean told = new AtomicBoolean();
        CountDownLatch down = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            told.set(true);
                            now.release();
                            try {
                                takeDown.run();
                            } finally {
                                down.countDown();
                            }
                        },
                        "shutdown"));
        try {
            do {
                boolean unused = now.tryAcquire(PERIOD_SECONDS, TimeUnit.SECONDS);
                if (!told.get()) {
                    meanwhile.run();
                }
            } while (!told.get());
            down.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
