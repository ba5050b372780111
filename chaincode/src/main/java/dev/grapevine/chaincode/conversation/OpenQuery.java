package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryResultBytes;
import org.jspecify.annotations.Nullable;

/**
 * A query whose results a chaincode fetches in batches. One result is taken ahead, so that {@code has_more} is a promise, and so that equal
 * chaincodes leave equal records on all peers.
 */
final class OpenQuery implements AutoCloseable {
    private static final int BATCH = 100;

    /** Where results come from. */
    interface Results extends AutoCloseable {
        /** The next result in the form for the chaincode; null if there is none. */
        @Nullable
        ByteString next();

        /** The memory that is held for later results, beyond that of the next batch. */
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
    private List<ByteString> pending = new ArrayList<>();
    private int taken;

    /** For the results of the last answer, of which the cursor holds about as many for the next, and for what it holds beyond those. */
    private long charged;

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

    /** The next results. If more follow, the chaincode asks for them under this id. */
    QueryResponse.Builder answer(String id) {
        List<ByteString> batchOfResults = pending;
        boolean more = false;
        memory.refund(charged);
        charged = 0;
        while (!more && taken < limit) {
            ByteString next = results.next();
            if (next == null) {
                break;
            }
            taken++;
            charged += memory.charge(next.size());
            if (batchOfResults.size() == batch) {
                pending = new ArrayList<>(List.of(next));
                more = true;
            } else {
                batchOfResults.add(next);
            }
        }
        if (more && results.heldBytes() > 0) {
            charged += memory.charge((int) Math.min(Integer.MAX_VALUE, results.heldBytes()));
        }
        QueryResponse.Builder answer =
                QueryResponse.newBuilder().setHasMore(more).setId(id);
        batchOfResults.forEach(
                result -> answer.addResults(QueryResultBytes.newBuilder().setResultBytes(result)));
        return answer;
    }

    @Override
    public void close() {
        memory.refund(charged);
        charged = 0;
        results.close();
    }
}
