package dev.grapevine.bank.network;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Waits for the network. An {@link Exception} is a failed call, which faults are expected to cause, and is retried. An {@link AssertionError}
 * fails the test.
 */
public final class Await {
    /** Far longer than any recovery takes, so that a slow machine does not fail the test. */
    static final Duration LIMIT = Duration.ofSeconds(Long.getLong("bank.limit", 180));

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(50);
    private static final Duration LONGEST_BACKOFF = Duration.ofMillis(500);

    /** Something that is tried until it does not throw. */
    public interface Attempt {
        void run() throws Exception;
    }

    private Await() {}

    public static void success(String what, Attempt attempt) {
        Boolean unused = result(what, () -> {
            attempt.run();
            return true;
        });
    }

    public static <T> T result(String what, Callable<T> attempt) {
        return result(what, LIMIT, attempt);
    }

    static <T> T result(String what, Duration limit, Callable<T> attempt) {
        long start = System.nanoTime();
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.call();
            } catch (InterruptedException e) {
                throw interrupted();
            } catch (Exception e) {
                if (System.nanoTime() - start > limit.toNanos()) {
                    throw new AssertionError(
                            "%s has not succeeded in %d attempts and %d s: %s"
                                    .formatted(what, attempts, limit.toSeconds(), e),
                            e);
                }
            }
            Duration backoff = FIRST_BACKOFF.multipliedBy(attempts);
            pause(backoff.compareTo(LONGEST_BACKOFF) < 0 ? backoff : LONGEST_BACKOFF);
        }
    }

    /** Waits for a condition that must become true. */
    public static void until(String what, BooleanSupplier condition) {
        if (!within(LIMIT, condition)) {
            throw new AssertionError("waited " + LIMIT.toSeconds() + " s in vain until " + what);
        }
    }

    /** Returns whether a condition has become true in time. */
    public static boolean within(Duration limit, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > limit.toNanos()) {
                return false;
            }
            pause(POLL);
        }
        return true;
    }

    /** Paces the load or lets a fault last. No result of the test may depend on the length of a pause. */
    public static void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        do {
            if (Thread.currentThread().isInterrupted()) {
                throw interrupted();
            }
            LockSupport.parkNanos(end - System.nanoTime());
        } while (end - System.nanoTime() > 0);
    }

    private static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("the run has ended");
    }
}
