package dev.grapevine.comm.grpc.request;

import dev.grapevine.proto.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The sizes that a client's request may have.
 *
 * @param memory the budget of all incomplete requests on the heap
 * @param message {@code peer.maxRecvMsgSize}
 * @param spool takes the requests of one method that exceed the budget
 * @param queue delays large requests; null if every call begins with the full window
 */
public record RequestSizes(
        long memory,
        int message,
        @Nullable RequestSpool spool,
        @Nullable RequestQueue queue) {
    /** The reason of every refusal for a request's size. */
    public static final String REASON = "too-much-unfinished";

    /** Frames have 16 KiB, and some clients alternate them with tiny ones; each is charged more than its bytes. */
    private static final int BYTES_PER_BYTE_OF_OVERHEAD = 32;

    /** The size of the largest request that fits the budget with the cost of its call and its frames. */
    long onHeap() {
        return memory - memory / BYTES_PER_BYTE_OF_OVERHEAD - ArrivingCall.COST;
    }

    Rejection exceedsHeap(long size) {
        return new Rejection(
                REASON,
                "the request has " + size + " bytes, and the limit is " + onHeap()
                        + " bytes (peer.limits.incompleteRequestBytes, or an eighth of the heap if that is less)");
    }

    Rejection exceedsMessage(long size) {
        return new Rejection(
                REASON,
                "the request has " + size + " bytes, and the limit is " + message + " bytes (peer.maxRecvMsgSize)");
    }
}
