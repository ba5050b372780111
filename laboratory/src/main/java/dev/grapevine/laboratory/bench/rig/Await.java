package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.CommandFailure;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a state of other processes. */
public final class Await {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    public static final Duration INTERVAL = Duration.ofMillis(10);

    /** This is the shortest time between two calls that cost a peer CPU time. */
    public static final Duration LOOK = Duration.ofMillis(25);

    private Await() {}

    /** Waits for a condition that is cheap to check. */
    public static void until(String failure, BooleanSupplier condition) {
        until(failure, INTERVAL, condition);
    }

    /** Checks a condition at a fixed rate, beginning at once, until it holds. After a timeout, it fails with the given text. */
    public static void until(String failure, Duration interval, BooleanSupplier condition) {
        if (!within(TIMEOUT, interval, condition)) {
            throw new CommandFailure(failure + " after " + TIMEOUT.toSeconds() + " s");
        }
    }

    /** Checks a condition at a fixed rate, and returns whether it came to hold within the timeout. */
    public static boolean within(Duration timeout, Duration interval, BooleanSupplier condition) {
        long start = System.nanoTime();
        for (long checks = 1; !condition.getAsBoolean(); checks++) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                return false;
            }
            moment(start + checks * interval.toNanos());
        }
        return true;
    }

    /**
     * Repeats an attempt until it throws no {@link CommandFailure}. After a timeout, it fails with the given text and the last failure.
     *
     * @param check runs before each attempt, and ends the wait if it throws
     */
    public static void success(String failure, Duration pause, Runnable check, Runnable attempt) {
        long start = System.nanoTime();
        while (true) {
            check.run();
            try {
                attempt.run();
                return;
            } catch (CommandFailure e) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new CommandFailure(failure + " after " + TIMEOUT.toSeconds() + " s: " + e.getMessage());
                }
            }
            elapse(pause);
        }
    }

    /** Lets a multiple of {@link #LOOK} pass. */
    public static void looks(int times) {
        elapse(LOOK.multipliedBy(times));
    }

    /** Lets some time pass. */
    public static void elapse(Duration time) {
        moment(System.nanoTime() + time.toNanos());
    }

    /** Waits until {@link System#nanoTime} has reached a value. */
    public static void moment(long nanoTime) {
        for (long left = nanoTime - System.nanoTime(); left > 0; left = nanoTime - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
