package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static dev.grapevine.services.endorser.SystemChaincode.success;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import dev.grapevine.proto.state.KeyState;
import dev.grapevine.proto.state.KeyStates;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * The keys of other chaincodes, for readers of the channel. Fabric has no such chaincode, but every client of Fabric can ask it: each
 * function is called as chaincodes call it themselves, with the name of the chaincode first.
 */
record StateChaincode(ServedChannels channels, AccessControl access) implements SystemChaincode {
    static final String NAME = "grapevine";

    private static final String FUNCTIONS =
            "unknown function; the functions are GetState CHAINCODE KEY, GetStateByRange CHAINCODE"
                    + " START END, GetHistoryForKey CHAINCODE KEY [BLOCK:INDEX], GetPrivateData, GetPrivateDataEntry and"
                    + " GetPrivateDataHash CHAINCODE COLLECTION KEY, and GetPrivateDataByRange CHAINCODE"
                    + " COLLECTION START END, ExplainTransaction TXID, and GetConflicts BLOCK LIMIT;"
                    + " with CouchDB also GetQueryResult CHAINCODE QUERY PAGESIZE"
                    + " BOOKMARK and GetPrivateDataQueryResult CHAINCODE COLLECTION QUERY PAGESIZE BOOKMARK";
    /** Most keys or changes in an answer. */
    private static final int LIMIT = 1000;
    /** No more is added to an answer of so many bytes: clients refuse 4 MiB. */
    private static final long MAX_BYTES = 2 << 20;

    private static final Pattern POSITION = Pattern.compile("([1-9]\\d{0,17}):(\\d{1,9})");

    @Override
    public CompletableFuture<Response> invoke(UnpackedProposal proposal) {
        Optional<ServedChannel> channel = channels.find(proposal.channel());
        if (channel.isEmpty()) {
            return completedFuture(error("the proposal must name a channel"));
        }
        String function = proposal.function();
        Optional<Rejection> refusal =
                access.checkChannel(channel.get().id(), NAME + "/" + function, proposal.creator());
        if (refusal.isPresent()) {
            return completedFuture(error("access denied for [" + function + "][" + proposal.channel() + "]: ["
                    + refusal.get().detail() + "]"));
        }
        List<ByteString> arguments = proposal.arguments();
        if (function.equals("GetQueryResult") && arguments.size() == 5) {
            return respond(QueryPages.read(
                    channel.get().readable(), Space.ofPublic(arguments.get(1)), arguments.subList(2, 5)));
        }
        try {
            return function.startsWith("GetPrivateData")
                    ? queryPrivate(function, channel.get(), arguments, proposal.creator())
                    : query(function, channel.get(), arguments);
        } catch (NoStateException elsewhere) {
            return CompletableFuture.failedFuture(elsewhere);
        } catch (ReadRefusedException refused) {
            return completedFuture(error(String.valueOf(refused.getMessage())));
        }
    }

    private static CompletableFuture<Response> query(
            String function, ServedChannel channel, List<ByteString> arguments) {
        return switch (function + "/" + (arguments.size() - 1)) {
            case "GetState/2" ->
                respond(ClientRead.answer(
                        channel.read(moment -> Optional.ofNullable(
                                        moment.get(Space.ofPublic(arguments.get(1)), arguments.get(2)))
                                .map(StateEntry::value)
                                .orElse(ByteString.EMPTY)),
                        ByteString::size,
                        Function.identity()));
            case "GetStateByRange/3" ->
                message(channel, moment -> {
                    try (KeyCursor keys = moment.scan(arguments.get(1), arguments.get(2), arguments.get(3))) {
                        return keys(keys.take(LIMIT, MAX_BYTES));
                    }
                });
            case "GetHistoryForKey/2" ->
                message(channel, moment -> history(moment.history(arguments.get(1), arguments.get(2))));
            case "GetHistoryForKey/3" -> olderHistory(channel, arguments);
            case "ExplainTransaction/1" -> respond(ExplanationQueries.explain(channel.readable(), arguments.get(1)));
            case "GetConflicts/2" ->
                respond(ExplanationQueries.conflicts(channel.readable(), arguments.get(1), arguments.get(2)));
            default -> completedFuture(error(FUNCTIONS));
        };
    }

    private static CompletableFuture<Response> message(ServedChannel channel, Function<LedgerMoment, Message> read) {
        return respond(ClientRead.answer(channel.read(read), Message::getSerializedSize, Message::toByteString));
    }

    /** No chaincode is there to decide who may read, so values go to members of the collection only, whatever {@code memberOnlyRead} says. */
    private static CompletableFuture<Response> queryPrivate(
            String function, ServedChannel channel, List<ByteString> arguments, SignedData caller) {
        int expected = switch (function) {
            case "GetPrivateDataQueryResult" -> 6;
            case "GetPrivateDataByRange" -> 5;
            default -> 4;
        };
        if (arguments.size() != expected) {
            return completedFuture(error(FUNCTIONS));
        }
        Space collection = new Space(arguments.get(1), arguments.get(2));
        ByteString key = arguments.get(3);
        ChannelState state = channel.state();
        ChannelPrivateData data = channel.ledger()
                .privateData()
                .filter(kept -> kept.exists(collection))
                .orElseThrow(() -> new ReadRefusedException(
                        "chaincode '" + arguments.get(1).toStringUtf8() + "' has no collection '"
                                + arguments.get(2).toStringUtf8() + "'"));
        if (!function.equals("GetPrivateDataHash")
                && !data.isMember(collection, members -> channel.satisfies(caller, members))) {
            return completedFuture(error("access denied: only members of collection '"
                    + arguments.get(2).toStringUtf8() + "' may read it"));
        }
        return switch (function) {
            case "GetPrivateDataHash" ->
                completedFuture(success(state.get(collection, Sha256.of(key))
                        .map(StateEntry::value)
                        .orElse(ByteString.EMPTY)));
            case "GetPrivateData" ->
                read(
                        channel,
                        collection,
                        key,
                        found -> found.map(entry -> entry.entry().value()).orElse(ByteString.EMPTY));
            case "GetPrivateDataEntry" ->
                read(
                        channel,
                        collection,
                        key,
                        found -> keys(found.stream().toList()).toByteString());
            case "GetPrivateDataByRange" -> range(channel, collection, key, arguments.get(4));
            case "GetPrivateDataQueryResult" ->
                respond(QueryPages.read(channel.readable(), collection, arguments.subList(3, 6)));
            default -> completedFuture(error(FUNCTIONS));
        };
    }

    /** A value that this peer is still pulling is waited for, but not by a thread. */
    private static CompletableFuture<Response> read(
            ServedChannel channel,
            Space collection,
            ByteString key,
            Function<Optional<KeyedEntry>, ByteString> payload) {
        return respond(ClientRead.answer(
                channel.readable()
                        .getPrivate(
                                collection.namespace().toStringUtf8(),
                                collection.collection().toStringUtf8(),
                                key.toStringUtf8()),
                value -> value.map(found -> found.value().size()).orElse(0),
                value -> payload.apply(value.map(found ->
                        new KeyedEntry(key, new StateEntry(found.value(), ByteString.EMPTY, found.version()))))));
    }

    private static CompletableFuture<Response> range(
            ServedChannel channel, Space collection, ByteString start, ByteString end) {
        return respond(ClientRead.answer(
                channel.readable()
                        .rangePrivate(
                                collection.namespace().toStringUtf8(),
                                collection.collection().toStringUtf8(),
                                start.toStringUtf8(),
                                end.toStringUtf8(),
                                LIMIT,
                                MAX_BYTES),
                keys -> QueryPages.size(keys.stream().map(QueryPages::state)),
                keys -> KeyStates.newBuilder()
                        .addAllKeys(keys.stream().map(QueryPages::state).toList())
                        .build()
                        .toByteString()));
    }

    /** An invalid query, and a value that this peer lacks, are errors of the chaincode; the endorser handles anything else. */
    private static CompletableFuture<Response> respond(CompletableFuture<ByteString> payload) {
        return payload.thenApply(bytes -> success(bytes)).exceptionallyCompose(failure -> {
            Throwable cause = failure.getCause();
            if (cause instanceof CancellationException) {
                return CompletableFuture.failedFuture(Status.CANCELLED.asRuntimeException());
            }
            return (cause instanceof ReadRefusedException && !(cause instanceof NoStateException))
                            || cause instanceof IllegalArgumentException
                    ? completedFuture(error(String.valueOf(cause.getMessage())))
                    : CompletableFuture.failedFuture(failure);
        });
    }

    private static KeyStates keys(List<KeyedEntry> entries) {
        KeyStates.Builder found = KeyStates.newBuilder();
        entries.forEach(next -> found.addKeys(KeyState.newBuilder()
                .setKeyBytes(next.key())
                .setValue(next.entry().value())
                .setBlock(next.entry().version().block())
                .setTransaction(next.entry().version().transaction())));
        return found.build();
    }

    /** The changes before the position of the last change in the previous answer. */
    private static CompletableFuture<Response> olderHistory(ServedChannel channel, List<ByteString> arguments) {
        Matcher position = POSITION.matcher(arguments.get(3).toStringUtf8());
        if (!position.matches()) {
            return completedFuture(
                    error("the position must have the form BLOCK:INDEX, with a block after the genesis block"));
        }
        long block = Long.parseLong(position.group(1));
        long index = Long.parseLong(position.group(2));
        Height newest = index == 0 ? new Height(block - 1, -1) : new Height(block, index - 1);
        return message(channel, moment -> history(moment.history(arguments.get(1), arguments.get(2), newest)));
    }

    private static KeyChanges history(Iterator<KeyModification> history) {
        KeyChanges.Builder changes = KeyChanges.newBuilder();
        for (long bytes = 0; changes.getChangesCount() < LIMIT && bytes < MAX_BYTES && history.hasNext(); ) {
            KeyModification next = history.next();
            bytes += next.value().size();
            changes.addChanges(change(next));
        }
        return changes.build();
    }

    private static KeyChange change(KeyModification change) {
        return KeyChange.newBuilder()
                .setBlock(change.version().block())
                .setTransaction(change.version().transaction())
                .setTransactionId(change.transactionId())
                .setTimestamp(ClaimedTime.toMessage(change.timestamp()))
                .setValue(change.value())
                .setDeleted(change.isDeletion())
                .build();
    }
}
