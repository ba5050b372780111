package dev.grapevine.ledger.audit;

import dev.grapevine.proto.Progress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Limits the rate at which one thread reads, and reports its progress meanwhile. */
public final class Pace {
    /** A pause is cut into steps, since the report of progress is what cancels the work. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long bytesPerSecond;
    private final Progress progress;
    private long resumption = System.nanoTime();
    private long bytes;

    /** Sets the rate, which is unlimited if {@code bytesPerSecond} is 0. */
    public Pace(long bytesPerSecond, Progress progress) {
        this.bytesPerSecond = bytesPerSecond;
        this.progress = progress;
    }

    /** Counts bytes that were read, and waits until more may be read. */
    public void read(long size, String status) {
        bytes += size;
        progress.report(status);
        if (bytesPerSecond > 0) {
            // A slow stretch earns no credit beyond one step, so no burst follows it.
            long now = System.nanoTime();
            long begun = now - resumption > STEP_NANOS ? now - STEP_NANOS : resumption;
            resumption = begun + (long) (1e9 * size / bytesPerSecond);
            for (long left = resumption - now; left > 0; left = resumption - System.nanoTime()) {
                LockSupport.parkNanos(Math.min(left, STEP_NANOS));
                progress.report(status);
            }
        }
    }

    /** The bytes that were read so far. */
    public long bytes() {
        return bytes;
    }
}
