package dev.grapevine.comm.grpc.admission;

import dev.grapevine.base.memory.Quota;
import dev.grapevine.proto.Rejection;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The sizes that a client's request may have, and where it goes.
 *
 * @param memory the budget of all incomplete requests on the heap
 * @param message {@code peer.maxRecvMsgSize}
 * @param spool takes the requests for which that budget has no room
 * @param served the account of the admitted calls
 * @param queue holds the large requests until that account has room
 * @param threads serve the admitted calls
 */
record RequestSizes(
        long memory, int message, @Nullable RequestSpool spool, Quota served, RequestQueue queue, Executor threads) {
    /** The reason of every refusal for a request's size. */
    static final String REASON = "too-much-unfinished";

    /** The size of the largest request that fits the budget. Its call costs 8 KiB, and its frames up to one byte in 32. */
    long onHeap() {
        return memory - memory / 32 - (8 << 10);
    }

    Rejection exceedsHeap(long size) {
        return exceeds(size, onHeap(), "peer.limits.incompleteRequestBytes, or an eighth of the heap if that is less");
    }

    Rejection exceedsMessage(long size) {
        return exceeds(size, message, "peer.maxRecvMsgSize");
    }

    private static Rejection exceeds(long size, long limit, String name) {
        return new Rejection(
                REASON, "the request has " + size + " bytes, and the limit is " + limit + " bytes (" + name + ")");
    }
}
