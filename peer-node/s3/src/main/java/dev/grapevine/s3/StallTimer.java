package dev.grapevine.s3;

import dev.grapevine.base.GoDuration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits how long the thread of one request waits for the store. The limit begins again after each {@link #STEP} bytes, so a large object may
 * take long, but a store cannot hold the thread by sending a byte now and then. Time that the caller spends elsewhere does not count.
 */
final class StallTimer {
    private static final int STEP = 256 << 10;

    private final Duration timeout;
    private final Semaphore changes = new Semaphore(0);
    private long waitedNanos;
    private long moved;

    StallTimer(Duration timeout) {
        this.timeout = timeout;
    }

    /** Makes the waiting thread test its condition again. Any thread may call this. */
    void signal() {
        changes.release();
    }

    void moved(int bytes) {
        moved += bytes;
        if (moved >= STEP) {
            moved = 0;
            waitedNanos = 0;
        }
    }

    /** Waits until the condition holds. The error names what was awaited. */
    void await(String what, BooleanSupplier condition) throws IOException {
        changes.drainPermits();
        while (!condition.getAsBoolean()) {
            long start = System.nanoTime();
            try {
                long left = timeout.toNanos() - waitedNanos;
                if (left <= 0 || !changes.tryAcquire(left, TimeUnit.NANOSECONDS)) {
                    throw new HttpTimeoutException(
                            "the S3 store timed out after " + GoDuration.text(timeout) + " of waiting for " + what);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the S3 request was interrupted");
            }
            waitedNanos += System.nanoTime() - start;
        }
    }
}
