package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import dev.grapevine.proto.state.KeyState;
import dev.grapevine.proto.state.KeyStates;
import dev.grapevine.proto.state.QueryResults;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/** Questions about the keys of one chaincode, which only Grapevine nodes answer. */
public final class StateClient {
    private static final String BEHIND = "\0";

    /** A Go peer takes Grapevine's system chaincode for a chaincode that nobody has defined. */
    private static final String NO_SUCH_CHAINCODE = "make sure the chaincode grapevine has been successfully defined";

    /** A peer ends an answer at so many changes, or once their values have so many bytes. */
    private static final int PAGE_CHANGES = 1000;

    private static final long PAGE_BYTES = 2 << 20;

    private final PeerClient peer;
    private final String channel;
    private final ByteString chaincode;

    public StateClient(Connection connection, String channel, String chaincode) {
        this.peer = new PeerClient(connection);
        this.channel = channel;
        this.chaincode = ByteString.copyFromUtf8(chaincode);
    }

    /** A key as it is now; empty if there is none. */
    public Optional<KeyState> get(String key) {
        return range(null, key, key + BEHIND).stream().findFirst();
    }

    /** A key of a collection as it is now; empty if there is none. The node refuses if it lacks the value. */
    public Optional<KeyState> getPrivate(String collection, String key) {
        return keys("GetPrivateDataEntry", collection, key).stream().findFirst();
    }

    /** The newest changes of a key, the newest first. */
    public List<KeyChange> history(String key) {
        return PeerClient.parse(ask("GetHistoryForKey", key), KeyChanges.parser())
                .getChangesList();
    }

    /** Passes on all changes of a key, the newest first. Only a full answer is followed by another request. Returns whether there was a change. */
    public boolean history(String key, Consumer<KeyChange> each) {
        List<KeyChange> page = history(key);
        if (page.isEmpty()) {
            return false;
        }
        page.forEach(each);
        while (page.size() >= PAGE_CHANGES
                || page.stream().mapToLong(change -> change.getValue().size()).sum() >= PAGE_BYTES) {
            KeyChange last = page.get(page.size() - 1);
            page = PeerClient.parse(
                            ask("GetHistoryForKey", key, last.getBlock() + ":" + last.getTransaction()),
                            KeyChanges.parser())
                    .getChangesList();
            page.forEach(each);
        }
        return true;
    }

    /**
     * All keys from one up to and without another, asked for as they are read.
     * @param collection null for the public keys
     * @param start empty for the first of all
     * @param end empty for the last
     */
    public Iterator<KeyState> list(@Nullable String collection, String start, String end) {
        return new Iterator<>() {
            private final Queue<KeyState> found = new ArrayDeque<>(range(collection, start, end));

            @Override
            public boolean hasNext() {
                return !found.isEmpty();
            }

            @Override
            public KeyState next() {
                KeyState next = found.poll();
                if (next == null) {
                    throw new NoSuchElementException();
                }
                if (found.isEmpty()) {
                    found.addAll(range(collection, next.getKey() + BEHIND, end));
                }
                return next;
            }
        };
    }

    /**
     * A page of a rich query.
     *
     * @param collection null for the public keys
     * @param bookmark that of the page before; empty for the first page
     */
    public QueryResults query(@Nullable String collection, String query, int pageSize, String bookmark) {
        String size = Integer.toString(pageSize);
        return PeerClient.parse(
                collection == null
                        ? ask("GetQueryResult", query, size, bookmark)
                        : ask("GetPrivateDataQueryResult", collection, query, size, bookmark),
                QueryResults.parser());
    }

    private List<KeyState> range(@Nullable String collection, String start, String end) {
        return collection == null
                ? keys("GetStateByRange", start, end)
                : keys("GetPrivateDataByRange", collection, start, end);
    }

    private List<KeyState> keys(String function, String... arguments) {
        return PeerClient.parse(ask(function, arguments), KeyStates.parser()).getKeysList();
    }

    private ByteString ask(String function, String... arguments) {
        Stream<ByteString> all =
                Stream.concat(Stream.of(chaincode), Stream.of(arguments).map(ByteString::copyFromUtf8));
        Response response = peer.respond(channel, "grapevine", function, all.toArray(ByteString[]::new));
        if (response.getMessage().startsWith(NO_SUCH_CHAINCODE)) {
            throw new CommandFailure(
                    "the peer is a Go peer, and only a Grapevine peer answers this query; search the export"
                            + " of 'grapevine ledger show --from 0 --json -c " + channel + "' instead");
        }
        PeerClient.requireSuccess(response);
        return response.getPayload();
    }
}
