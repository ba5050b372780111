package dev.grapevine.node;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Waits for what real peers and processes do in their own time. A timeout fails the test. */
public final class Await {
    /** Far longer than any recovery takes, so that a slow machine does not fail the test. */
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("await.limit", 180));

    private static final Duration ASSERTION_LIMIT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration COSTLY_POLL = Duration.ofMillis(100);
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(50);
    private static final Duration LONGEST_BACKOFF = Duration.ofMillis(500);

    /** Something that is tried until it does not throw. */
    public interface Attempt {
        void run() throws Exception;
    }

    private Await() {}

    /** Returns as soon as the assertions hold, or fails with their last error. */
    public static void eventually(ThrowingCallable assertions) {
        eventually(ASSERTION_LIMIT, assertions);
    }

    /** Returns as soon as the assertions hold, for steps that may take long on a busy machine. */
    public static void eventually(Duration limit, ThrowingCallable assertions) {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            try {
                assertions.call();
                return;
            } catch (AssertionError e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            } catch (Throwable e) {
                throw new AssertionError("could not even be asked", e);
            }
            pause(POLL);
        }
    }

    public static void success(String what, Attempt attempt) {
        Boolean unused = result(what, () -> {
            attempt.run();
            return true;
        });
    }

    /** Repeats a call while it throws an {@link Exception}, which faults are expected to cause. An {@link AssertionError} fails the test. */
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

    /** Waits for a condition that is cheap to check. */
    public static void until(String what, BooleanSupplier condition) {
        if (!within(LIMIT, condition)) {
            throw new AssertionError("waited " + LIMIT.toSeconds() + " s in vain until " + what);
        }
    }

    /**
     * Waits for a condition whose check may cost a TLS handshake or a process, and checks it less often as time passes.
     *
     * @return how long that took, to about 100 ms or a twentieth
     */
    public static Duration until(Duration limit, String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        LongUnaryOperator backoff =
                waited -> Math.max(COSTLY_POLL.toNanos(), Math.min(waited / 20, limit.toNanos() - waited));
        if (!poll(limit, backoff, condition)) {
            throw new AssertionError("not within " + limit.toSeconds() + " s: " + what);
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Asserts that a condition stays true for a while. */
    public static void stays(Duration time, String what, BooleanSupplier condition) {
        if (poll(time, waited -> COSTLY_POLL.toNanos(), () -> !condition.getAsBoolean())) {
            throw new AssertionError("no longer so: " + what);
        }
    }

    /** Returns whether a condition has become true in time. */
    public static boolean within(Duration limit, BooleanSupplier condition) {
        return poll(limit, waited -> POLL.toNanos(), condition);
    }

    /** The backoff maps the nanoseconds waited so far to those of the next pause. */
    private static boolean poll(Duration limit, LongUnaryOperator backoff, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - start;
            if (waited > limit.toNanos()) {
                return false;
            }
            pause(Duration.ofNanos(backoff.applyAsLong(waited)));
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
