package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryResultBytes;
import org.jspecify.annotations.Nullable;

/**
 * A query whose results a chaincode fetches in batches. One result is taken ahead, so that {@code has_more} is a promise, and so that equal
 * chaincodes leave equal records on all peers.
 */
final class OpenQuery implements AutoCloseable {
    /** The results in one response, unless it is a page. */
    static final int BATCH = 100;

    /** Where results come from. */
    interface Results extends AutoCloseable {
        /** Searches for the next result until {@code timeIsUp}; returns whether {@link #next} can answer at once. */
        default boolean search(BooleanSupplier timeIsUp) {
            return true;
        }

        /** The next result in the form for the chaincode; null if there is none. */
        @Nullable
        ByteString next();

        /** The memory that is held for later results. */
        default long heldBytes() {
            return 0;
        }

        @Override
        void close();
    }

    private final Results results;
    private final MemoryAccount memory;
    private final int limit;
    private final int batch;
    private final List<ByteString> pending = new ArrayList<>();
    private int taken;

    /** For the results of the response that is being filled. */
    private long chargedForResponse;

    /** For the results of the last answer, until the chaincode asks for more. */
    private long chargedBetween;

    private long chargedForCursor;

    private OpenQuery(Results results, MemoryAccount memory, int limit, int batch) {
        this.results = results;
        this.memory = memory;
        this.limit = limit;
        this.batch = batch;
    }

    /** @param limit most results that the chaincode gets; the chaincode is not told that there are more */
    static OpenQuery inBatches(Results results, MemoryAccount memory, int limit) {
        return new OpenQuery(results, memory, limit, BATCH);
    }

    /** A query whose results all come in the first answer. */
    static OpenQuery ofPage(Results results, MemoryAccount memory, int limit) {
        return new OpenQuery(results, memory, limit, Integer.MAX_VALUE);
    }

    /** Takes results until the next response is complete, and returns true, or until {@code timeIsUp}. */
    boolean fill(BooleanSupplier timeIsUp) {
        memory.refund(chargedBetween);
        chargedBetween = 0;
        chargeCursor();
        try {
            return take(timeIsUp);
        } finally {
            chargeCursor();
        }
    }

    private boolean take(BooleanSupplier timeIsUp) {
        for (int before = taken; pending.size() <= batch && taken < limit; ) {
            if ((taken > before && timeIsUp.getAsBoolean()) || !results.search(timeIsUp)) {
                return false;
            }
            ByteString next = results.next();
            if (next == null) {
                break;
            }
            taken++;
            chargedForResponse += memory.charge(next.size());
            pending.add(next);
        }
        return true;
    }

    private void chargeCursor() {
        long held = results.heldBytes();
        memory.refund(chargedForCursor);
        chargedForCursor = 0;
        if (held > 0) {
            chargedForCursor = memory.charge(held);
        }
    }

    /** The results that {@link #fill} has taken. If more follow, the chaincode asks for them under this id. */
    QueryResponse.Builder answer(String id) {
        boolean more = pending.size() > batch;
        QueryResponse.Builder answer =
                QueryResponse.newBuilder().setHasMore(more).setId(id);
        List<ByteString> sent = more ? pending.subList(0, batch) : pending;
        sent.forEach(result -> answer.addResults(QueryResultBytes.newBuilder().setResultBytes(result)));
        sent.clear();
        long ahead = more ? pending.get(0).size() : 0;
        chargedBetween += chargedForResponse - ahead;
        chargedForResponse = ahead;
        return answer;
    }

    @Override
    public void close() {
        memory.refund(chargedForResponse + chargedBetween + chargedForCursor);
        chargedForCursor = 0;
        chargedForResponse = 0;
        chargedBetween = 0;
        results.close();
    }
}
