package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.CommandFailure;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a state of other processes. */
final class Await {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private Await() {}

    /** Waits for a condition that is cheap to check. */
    static void until(String failure, BooleanSupplier condition) {
        until(failure, INTERVAL, condition);
    }

    /** Checks a condition at a fixed rate, beginning at once, until it holds. After a timeout, it fails with the given text. */
    static void until(String failure, Duration interval, BooleanSupplier condition) {
        long start = System.nanoTime();
        for (long checks = 1; !condition.getAsBoolean(); checks++) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new CommandFailure(failure + " after " + TIMEOUT.toSeconds() + " s");
            }
            moment(start + checks * interval.toNanos());
        }
    }

    /** Waits until {@link System#nanoTime} has reached a value. */
    static void moment(long nanoTime) {
        for (long left = nanoTime - System.nanoTime(); left > 0; left = nanoTime - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
