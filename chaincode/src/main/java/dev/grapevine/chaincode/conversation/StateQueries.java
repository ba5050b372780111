package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.PrivateAccess.Use;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RangeScan;
import dev.grapevine.ledger.simulator.Simulator;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.QueryMetadata;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryResponseMetadata;
import org.hyperledger.fabric.protos.peer.QueryStateClose;
import org.hyperledger.fabric.protos.peer.QueryStateNext;

/** The queries of a chaincode in one transaction: ranges, pages and histories, and what has been fetched of them. */
final class StateQueries implements AutoCloseable {
    /** Queries that a transaction may have begun and neither read to their end nor closed. */
    static final int MAX_OPEN = 1_000;

    private final Simulator simulator;
    private final ByteString namespace;
    private final int limit;
    private final MemoryAccount memory;
    private final PrivateAccess collections;
    private final Map<String, OpenQuery> open = new HashMap<>();

    StateQueries(Invocation invocation, PrivateAccess collections) {
        this.simulator = invocation.simulator();
        this.namespace = ByteString.copyFromUtf8(invocation.chaincode());
        this.limit = invocation.limits().queryResults();
        this.memory = invocation.memory();
        this.collections = collections;
    }

    /** As {@link StateRequests#answer}. */
    ByteString answer(ChaincodeMessage.Type type, ByteString payload) {
        return switch (type) {
            case GET_STATE_BY_RANGE -> range(StateRequests.parse(payload, GetStateByRange.getDefaultInstance()));
            case GET_HISTORY_FOR_KEY -> {
                GetHistoryForKey request = StateRequests.parse(payload, GetHistoryForKey.getDefaultInstance());
                yield begin(OpenQuery.inBatches(
                        QueryResults.of(simulator.history(namespace, request.getKeyBytes())), memory, limit));
            }
            case QUERY_STATE_NEXT ->
                next(StateRequests.parse(payload, QueryStateNext.getDefaultInstance())
                        .getId());
            case QUERY_STATE_CLOSE -> {
                String id = StateRequests.parse(payload, QueryStateClose.getDefaultInstance())
                        .getId();
                close(id);
                yield QueryResponse.newBuilder().setId(id).build().toByteString();
            }
            case GET_QUERY_RESULT ->
                throw new EndorsementException((StateRequests.parse(payload, GetQueryResult.getDefaultInstance())
                                        .getMetadata()
                                        .isEmpty()
                                ? "ExecuteQuery"
                                : "ExecuteQueryWithMetadata")
                        + " not supported for leveldb");
            default -> throw new EndorsementException("no such request: " + type);
        };
    }

    private ByteString range(GetStateByRange request) {
        QueryMetadata page = StateRequests.parse(request.getMetadata(), QueryMetadata.getDefaultInstance());
        int most = page.getPageSize() > 0 ? Math.min(page.getPageSize(), limit) : limit;
        ByteString start = request.getStartKeyBytes();
        ByteString end = request.getEndKeyBytes();
        if (!request.getCollection().isEmpty()) {
            return begin(OpenQuery.inBatches(
                    QueryResults.of(
                            simulator.scanPrivate(collections.permit(request.getCollection(), Use.READ), start, end),
                            namespace),
                    memory,
                    most));
        }
        if (page.getPageSize() == 0 && page.getBookmark().isEmpty()) {
            return begin(OpenQuery.inBatches(
                    QueryResults.of(simulator.scan(namespace, start, end), namespace, memory), memory, most));
        }
        return page(page.getBookmark().isEmpty() ? start : page.getBookmarkBytes(), end, most);
    }

    private ByteString page(ByteString start, ByteString end, int size) {
        RangeScan range = simulator.scanPage(namespace, start, end);
        try (OpenQuery query = OpenQuery.ofPage(QueryResults.of(range, namespace, memory), memory, size)) {
            QueryResponse.Builder answer = query.answer(newId());
            QueryResponseMetadata metadata = QueryResponseMetadata.newBuilder()
                    .setFetchedRecordsCount(answer.getResultsCount())
                    .setBookmarkBytes(range.bookmark())
                    .build();
            return answer.setMetadata(metadata.toByteString()).build().toByteString();
        }
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }

    private ByteString begin(OpenQuery query) {
        String id = newId();
        open.put(id, query);
        if (open.size() > MAX_OPEN) {
            throw new IllegalStateException("the chaincode has more than " + MAX_OPEN
                    + " queries open in one transaction; close each query that is not read to its end");
        }
        return next(id);
    }

    private ByteString next(String id) {
        OpenQuery query = open.get(id);
        if (query == null) {
            throw new EndorsementException("query iterator not found");
        }
        QueryResponse answer = query.answer(id).build();
        if (!answer.getHasMore()) {
            close(id);
        }
        return answer.toByteString();
    }

    private void close(String id) {
        OpenQuery query = open.remove(id);
        if (query != null) {
            query.close();
        }
    }

    @Override
    public void close() {
        open.values().forEach(OpenQuery::close);
        open.clear();
    }
}
