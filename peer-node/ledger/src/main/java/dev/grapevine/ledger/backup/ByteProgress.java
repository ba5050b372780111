package dev.grapevine.ledger.backup;

import dev.grapevine.proto.Progress;
import java.util.function.LongConsumer;

/** Adds up the bytes that a step has handled, and reports them against the step's total. */
final class ByteProgress implements LongConsumer {
    private final Progress progress;
    private final String step;
    private final long total;
    private long done;

    ByteProgress(Progress progress, String step, long total) {
        this.progress = progress;
        this.step = step;
        this.total = total;
    }

    @Override
    public void accept(long bytes) {
        done += bytes;
        progress.report(step + ": " + mebibytes(done) + " of " + mebibytes(total) + " MiB");
    }

    /** Rounds up. */
    static long mebibytes(long bytes) {
        return (bytes + (1 << 20) - 1) >> 20;
    }
}
