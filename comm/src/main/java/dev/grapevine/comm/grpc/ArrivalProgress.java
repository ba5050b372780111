package dev.grapevine.comm.grpc;

import dev.grapevine.comm.FrameStream;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Turns the bytes that arrive on a stream into occasional progress reports. Only the connection's thread calls it. */
final class ArrivalProgress implements LongConsumer {
    private final LongSupplier clock;
    private final Runnable report;
    private long since;
    private long bytes;

    ArrivalProgress(LongSupplier clock, Runnable report) {
        this.clock = clock;
        this.report = report;
        this.since = clock.getAsLong();
    }

    @Override
    public void accept(long more) {
        long now = clock.getAsLong();
        if (now - since >= FrameStream.PROGRESS_INTERVAL.toNanos()) {
            since = now;
            bytes = 0;
        }
        boolean reported = bytes >= FrameStream.PROGRESS_BYTES;
        bytes += more;
        if (!reported && bytes >= FrameStream.PROGRESS_BYTES) {
            report.run();
        }
    }
}
