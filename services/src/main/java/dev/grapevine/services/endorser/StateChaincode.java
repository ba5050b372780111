package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static dev.grapevine.services.endorser.SystemChaincode.success;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.chain.ChannelState;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import dev.grapevine.proto.state.KeyState;
import dev.grapevine.proto.state.KeyStates;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * The keys of other chaincodes, for readers of the channel. Fabric has no such chaincode, but every client of Fabric can ask it: each
 * function is called as chaincodes call it themselves, with the name of the chaincode first.
 */
record StateChaincode(ServedChannels channels, AccessControl access) implements SystemChaincode {
    static final String NAME = "grapevine";

    /** Most keys or changes in an answer. */
    private static final int LIMIT = 1000;
    /** No more is added to an answer of so many bytes: clients refuse 4 MiB. */
    private static final long MAX_BYTES = 2 << 20;

    @Override
    public Response invoke(UnpackedProposal proposal) {
        Optional<ServedChannel> channel = channels.find(proposal.channel());
        if (channel.isEmpty()) {
            return error("in which channel? the proposal must name one");
        }
        String function = proposal.function();
        Optional<Rejection> refusal =
                access.checkChannel(channel.get().id(), NAME + "/" + function, proposal.creator());
        if (refusal.isPresent()) {
            return error("access denied for [" + function + "][" + proposal.channel() + "]: ["
                    + refusal.get().detail() + "]");
        }
        try {
            return query(function, channel.get(), proposal.arguments());
        } catch (IllegalStateException noState) {
            return error(String.valueOf(noState.getMessage()));
        }
    }

    private static Response query(String function, ServedChannel channel, List<ByteString> arguments) {
        return switch (function + "/" + (arguments.size() - 1)) {
            case "GetState/2" ->
                success(channel.state()
                        .get(Space.ofPublic(arguments.get(1)), arguments.get(2))
                        .map(StateEntry::value)
                        .orElse(ByteString.EMPTY));
            case "GetStateByRange/3" ->
                success(range(channel.state(), arguments.get(1), arguments.get(2), arguments.get(3))
                        .toByteString());
            case "GetHistoryForKey/2" ->
                success(history(channel.state(), arguments.get(1), arguments.get(2))
                        .toByteString());
            default ->
                error("no such function: there are GetState CHAINCODE KEY, GetStateByRange CHAINCODE START END and"
                        + " GetHistoryForKey CHAINCODE KEY");
        };
    }

    private static KeyStates range(ChannelState state, ByteString chaincode, ByteString start, ByteString end) {
        KeyStates.Builder found = KeyStates.newBuilder();
        state.range(chaincode, start, end, LIMIT, MAX_BYTES)
                .forEach(next -> found.addKeys(KeyState.newBuilder()
                        .setKeyBytes(next.key())
                        .setValue(next.entry().value())
                        .setBlock(next.entry().version().block())
                        .setTransaction(next.entry().version().transaction())));
        return found.build();
    }

    private static KeyChanges history(ChannelState state, ByteString chaincode, ByteString key) {
        KeyChanges.Builder changes = KeyChanges.newBuilder();
        state.history(chaincode, key, LIMIT, MAX_BYTES).forEach(change -> changes.addChanges(change(change)));
        return changes.build();
    }

    private static KeyChange change(KeyModification change) {
        Instant time = change.timestamp();
        return KeyChange.newBuilder()
                .setBlock(change.version().block())
                .setTransaction(change.version().transaction())
                .setTransactionId(change.transactionId())
                .setTimestamp(
                        Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()))
                .setValue(change.value())
                .setDeleted(change.isDeletion())
                .build();
    }
}
