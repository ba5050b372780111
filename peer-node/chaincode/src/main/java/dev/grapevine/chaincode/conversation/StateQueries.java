package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.Ropes;
import dev.grapevine.chaincode.conversation.PrivateAccess.Use;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RangeScan;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.RichQuery;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.KeyCursor;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetQueryResult;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.QueryMetadata;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryResponseMetadata;
import org.hyperledger.fabric.protos.peer.QueryStateClose;
import org.hyperledger.fabric.protos.peer.QueryStateNext;
import org.jspecify.annotations.Nullable;

/** The queries of a chaincode in one transaction: ranges, JSON queries, pages and histories, and what has been fetched of them. */
final class StateQueries implements AutoCloseable {
    /** Queries that a transaction may have begun and neither read to their end nor closed. */
    static final int MAX_OPEN = 1_000;

    /** The rest of the work on a request. */
    private interface Response {
        /** Returns null if the time is up first. */
        @Nullable
        ByteString complete(BooleanSupplier timeIsUp);
    }

    /** The bookmark of a page whose results have been taken. */
    private interface PageEnd {
        /** Returns null if the time is up first. */
        @Nullable
        ByteString bookmark(BooleanSupplier timeIsUp);
    }

    private final Simulator simulator;
    private final ByteString namespace;
    private final int limit;
    private final MemoryAccount memory;
    private final PrivateAccess collections;
    private final BooleanSupplier abandoned;
    private final LongQueries.Ticket ticket;
    private final Map<String, OpenQuery> open = new HashMap<>();
    /** The request that has paused, and that the conversation repeats before any other. */
    private @Nullable Response paused;

    /** @param abandoned whether nobody waits for the results any more */
    StateQueries(Invocation invocation, PrivateAccess collections, LongQueries schedule, BooleanSupplier abandoned) {
        this.ticket = schedule.ticket(invocation.time());
        this.abandoned = abandoned;
        this.simulator = invocation.simulator();
        this.namespace = ByteString.copyFromUtf8(invocation.chaincode());
        this.limit = invocation.limits().totalQueryLimit();
        this.memory = invocation.memory();
        this.collections = collections;
    }

    /** As {@link StateRequests#answer}. */
    ByteString answer(ChaincodeMessage.Type type, ByteString payload) {
        ReadTurns turns = simulator.moment().turns();
        Supplier<ByteString> work = () -> turns.run(abandoned, () -> {
            turns.requireWanted();
            return resume(paused == null ? begin(type, payload) : paused);
        });
        // A transaction that has got all its results must not be refused for closing its query.
        return type == ChaincodeMessage.Type.QUERY_STATE_CLOSE ? work.get() : ticket.run(work);
    }

    private ByteString resume(Response response) {
        paused = null;
        long end = System.nanoTime() + LongQueries.TURN.toNanos();
        try {
            ByteString answer = response.complete(() -> System.nanoTime() - end > 0);
            if (answer == null) {
                throw new RetryLaterException("the query has not finished", CompletableFuture.completedFuture(true));
            }
            return answer;
        } catch (RetryLaterException e) {
            paused = response;
            throw e;
        }
    }

    private Response begin(ChaincodeMessage.Type type, ByteString payload) {
        return switch (type) {
            case GET_STATE_BY_RANGE -> range(StateRequests.parse(payload, GetStateByRange.getDefaultInstance()));
            case GET_HISTORY_FOR_KEY -> {
                GetHistoryForKey request = StateRequests.parse(payload, GetHistoryForKey.getDefaultInstance());
                yield inBatches(QueryResults.of(simulator.history(namespace, request.getKeyBytes())), limit);
            }
            case QUERY_STATE_NEXT ->
                next(StateRequests.parse(payload, QueryStateNext.getDefaultInstance())
                        .getId());
            case QUERY_STATE_CLOSE -> {
                String id = StateRequests.parse(payload, QueryStateClose.getDefaultInstance())
                        .getId();
                close(id);
                yield timeIsUp -> QueryResponse.newBuilder().setId(id).build().toByteString();
            }
            case GET_QUERY_RESULT -> {
                GetQueryResult request = StateRequests.parse(payload, GetQueryResult.getDefaultInstance());
                // Afterwards, the open query is charged for what it holds.
                long parsing = memory.charge(Query.memoryFor(request.getQueryBytes()));
                try {
                    yield richQuery(request);
                } finally {
                    memory.refund(parsing);
                }
            }
            default -> throw new EndorsementException("no such request: " + type);
        };
    }

    private Response range(GetStateByRange request) {
        QueryMetadata page = StateRequests.parse(request.getMetadata(), QueryMetadata.getDefaultInstance());
        ByteString start = request.getStartKeyBytes();
        ByteString end = request.getEndKeyBytes();
        if (!request.getCollection().isEmpty()) {
            KeyCursor keys = simulator.scanPrivate(collections.permit(request.getCollection(), Use.READ), start, end);
            return inBatches(QueryResults.of(keys, simulator, namespace), privateLimit(page));
        }
        if (!isPaginated(page)) {
            return inBatches(
                    QueryResults.of(simulator.scan(namespace, start, end), simulator, namespace, memory), limit);
        }
        RangeScan range =
                simulator.scanPage(namespace, page.getBookmark().isEmpty() ? start : page.getBookmarkBytes(), end);
        return page(
                QueryResults.of(range, simulator, namespace, memory),
                page,
                timeIsUp -> range.bookmark(page.getPageSize()));
    }

    private Response richQuery(GetQueryResult request) {
        if (!simulator.hasRichQueries()) {
            throw new EndorsementException(
                    (request.getMetadata().isEmpty() ? "ExecuteQuery" : "ExecuteQueryWithMetadata")
                            + " not supported for leveldb");
        }
        QueryMetadata page = StateRequests.parse(request.getMetadata(), QueryMetadata.getDefaultInstance());
        ByteString text = request.getQueryBytes();
        if (!request.getCollection().isEmpty()) {
            RichQuery query = simulator.queryPrivate(collections.permit(request.getCollection(), Use.READ), text);
            return inBatches(QueryResults.of(query, namespace, memory), privateLimit(page));
        }
        if (!isPaginated(page)) {
            return inBatches(QueryResults.of(simulator.query(namespace, text), namespace, memory), limit);
        }
        RichQuery query = simulator.queryPage(namespace, text, page.getBookmark(), page.getPageSize());
        return page(
                QueryResults.of(query, namespace, memory),
                page,
                timeIsUp -> query.finishBatch(timeIsUp) ? ByteString.copyFromUtf8(query.bookmark()) : null);
    }

    private static boolean isPaginated(QueryMetadata page) {
        return page.getPageSize() != 0 || !page.getBookmark().isEmpty();
    }

    private int limit(QueryMetadata page) {
        return page.getPageSize() > 0 ? Math.min(page.getPageSize(), limit) : limit;
    }

    /** Private data has no pages. A Go peer applies a page size to the first response, and then forgets it. */
    private int privateLimit(QueryMetadata page) {
        return page.getPageSize() > OpenQuery.BATCH ? limit : limit(page);
    }

    private Response page(OpenQuery.Results results, QueryMetadata page, PageEnd end) {
        OpenQuery query = OpenQuery.ofPage(results, memory, limit(page));
        String id = register(query);
        return closingOnError(id, timeIsUp -> {
            ByteString bookmark = query.fill(timeIsUp) ? end.bookmark(timeIsUp) : null;
            if (bookmark == null) {
                return null;
            }
            QueryResponse.Builder answer = query.answer(id);
            QueryResponseMetadata metadata = QueryResponseMetadata.newBuilder()
                    .setFetchedRecordsCount(answer.getResultsCount())
                    .setBookmarkBytes(bookmark)
                    .build();
            return send(answer.setMetadata(metadata.toByteString()).build());
        });
    }

    private Response inBatches(OpenQuery.Results results, int most) {
        return next(register(OpenQuery.inBatches(results, memory, most)));
    }

    private String register(OpenQuery query) {
        String id = UUID.randomUUID().toString();
        open.put(id, query);
        if (open.size() > MAX_OPEN) {
            throw new ReadRefusedException("the chaincode has more than " + MAX_OPEN
                    + " queries open in one transaction; close each query that is not read to its end");
        }
        return id;
    }

    private Response next(String id) {
        OpenQuery query = open.get(id);
        if (query == null) {
            throw new EndorsementException("query iterator not found");
        }
        return closingOnError(id, timeIsUp -> {
            if (!query.fill(timeIsUp)) {
                return null;
            }
            return send(query.answer(id).build());
        });
    }

    /** The results stay charged while they are copied. */
    private ByteString send(QueryResponse answer) {
        ByteString payload = Ropes.of(answer);
        if (!answer.getHasMore()) {
            close(answer.getId());
        }
        return payload;
    }

    private Response closingOnError(String id, Response response) {
        return timeIsUp -> {
            try {
                return response.complete(timeIsUp);
            } catch (EndorsementException e) {
                if (!(e instanceof RetryLaterException)) {
                    close(id);
                }
                throw e;
            }
        };
    }

    private void close(String id) {
        OpenQuery query = open.remove(id);
        if (query != null) {
            query.close();
        }
    }

    @Override
    public void close() {
        ticket.close();
        open.values().forEach(OpenQuery::close);
        open.clear();
    }
}
