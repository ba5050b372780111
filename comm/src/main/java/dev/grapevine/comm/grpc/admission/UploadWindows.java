package dev.grapevine.comm.grpc.admission;

import com.google.common.primitives.Longs;

/**
 * Widens the flow control windows of a connection for good once it carries a request above the first window, so that long lines need few round trips.
 * Only the connection's thread uses this class.
 */
final class UploadWindows {
    /** The wide window is this fraction of the budget for incomplete requests, because a slow disk leaves two of them on the heap. */
    private static final int DIVISOR = 16;

    private static final int WIDEST = 8 << 20;

    private final CallStream connection;
    private final int wide;
    private boolean isWide;

    /** @param connection the stream 0 */
    UploadWindows(CallStream connection, long budget) {
        this.connection = connection;
        this.wide = (int) Longs.constrainToRange(budget / DIVISOR, CallStream.FULL_WINDOW, WIDEST);
    }

    void open(long size) {
        if (size > CallStream.FULL_WINDOW && !isWide) {
            isWide = true;
            connection.widen(wide - CallStream.FULL_WINDOW);
            connection.announce(wide);
        }
    }

    /** Netty applies gRPC's first settings again when they are acknowledged, although the client may be using the wide window already. */
    void settingsAcknowledged() {
        if (isWide) {
            connection.allow(wide);
        }
    }
}
