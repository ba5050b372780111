package dev.grapevine.services.endorser;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.PrivateKeyValue;
import dev.grapevine.ledger.access.QueryPage;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.state.KeyState;
import dev.grapevine.proto.state.QueryResults;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rich queries of the {@link StateChaincode}. */
final class QueryPages {
    private static final int MAX_PAGE = 1000;

    /** A query is charged only once it is parsed, so it is smaller than that of a chaincode may be. */
    private static final int MAX_QUERY_BYTES = 64 << 10;

    /** As long as Fabric gives a chaincode by default. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private QueryPages() {}

    /**
     * Reads a page.
     *
     * @param arguments the query, the page size and the bookmark
     * @return fails with an {@link IllegalArgumentException} or a {@link ReadRefusedException} whose message is for the client
     */
    static CompletableFuture<ByteString> read(ChannelLedger ledger, Space space, List<ByteString> arguments) {
        String chaincode = space.namespace().toStringUtf8();
        String query = arguments.get(0).toStringUtf8();
        Integer size = Ints.tryParse(arguments.get(1).toStringUtf8());
        String bookmark = arguments.get(2).toStringUtf8();
        if (size == null || size < 1 || size > MAX_PAGE) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("the page size must be a number from 1 to " + MAX_PAGE));
        }
        if (arguments.get(0).size() > MAX_QUERY_BYTES) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("the query is longer than " + MAX_QUERY_BYTES + " bytes"));
        }
        return space.isPublic()
                ? message(
                        ledger.query(chaincode, query, size, bookmark),
                        found -> state(found.key(), found.value(), found.version()))
                : message(
                        ledger.queryPrivate(chaincode, space.collection().toStringUtf8(), query, size, bookmark),
                        QueryPages::state);
    }

    static KeyState state(PrivateKeyValue found) {
        return state(found.key(), found.value(), found.version());
    }

    private static KeyState state(String key, ByteString value, Height version) {
        return KeyState.newBuilder()
                .setKey(key)
                .setValue(value)
                .setBlock(version.block())
                .setTransaction(version.transaction())
                .build();
    }

    private static <T> CompletableFuture<ByteString> message(
            CompletableFuture<QueryPage<T>> read, Function<T, KeyState> state) {
        return ClientRead.answer(
                        read.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                        page -> size(page.results().stream().map(state)),
                        page -> message(page, state).toByteString())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof TimeoutException
                                ? new ReadRefusedException("the query has not found a page within "
                                        + TIMEOUT.toSeconds() + " s; it needs an index, or the peer is overloaded")
                                : failure));
    }

    static long size(Stream<KeyState> keys) {
        return keys.mapToLong(KeyState::getSerializedSize).sum();
    }

    private static <T> QueryResults message(QueryPage<T> page, Function<T, KeyState> state) {
        QueryExecution execution = page.execution();
        return QueryResults.newBuilder()
                .addAllKeys(page.results().stream().map(state).toList())
                .setBookmark(page.bookmark())
                .setIndex(execution.index())
                .setAccess(execution.access().word())
                .setDocumentsRead(execution.documentsRead())
                .setBetterIndex(execution.betterIndex().orElse(""))
                .setUseIndexIgnored(execution.ignoresUseIndex())
                .build();
    }
}
