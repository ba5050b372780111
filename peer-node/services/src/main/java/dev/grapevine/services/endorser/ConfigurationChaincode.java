package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static dev.grapevine.services.endorser.SystemChaincode.success;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.RefusalTexts;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.peer.ChannelInfo;
import org.hyperledger.fabric.protos.peer.ChannelQueryResponse;
import org.hyperledger.fabric.protos.peer.JoinBySnapshotStatus;
import org.hyperledger.fabric.protos.peer.Response;

/** CSCC: joins channels and tells of their configuration. */
record ConfigurationChaincode(ServedChannels channels, ChannelAdministration administration, AccessControl access)
        implements SystemChaincode {
    static final String NAME = "cscc";

    /** How long a caller waits to hear whether a snapshot is good. */
    private static final long PATIENCE_SECONDS = 10;

    @Override
    public CompletableFuture<Response> invoke(UnpackedProposal proposal) {
        return switch (proposal.function()) {
            case "JoinChain" -> withArgument(proposal, block -> forAdministrators(proposal, () -> join(block)));
            case "JoinChainBySnapshot" ->
                withArgument(proposal, folder -> forAdministrators(proposal, () -> joinWith(folder.toStringUtf8())));
            case "JoinBySnapshotStatus" -> forAdministrators(proposal, () -> completedFuture(joining()));
            case "GetChannels" -> completedFuture(list(proposal));
            case "GetConfigBlock" ->
                withArgument(proposal, name -> ofChannel(proposal, name, ConfigurationChaincode::configBlock));
            case "GetChannelConfig" ->
                withArgument(
                        proposal,
                        name -> ofChannel(
                                proposal,
                                name,
                                channel -> completedFuture(
                                        success(channel.config().message().toByteString()))));
            default -> completedFuture(error("Requested function " + proposal.function() + " not found."));
        };
    }

    private static CompletableFuture<Response> withArgument(
            UnpackedProposal proposal, Function<ByteString, CompletableFuture<Response>> function) {
        int count = proposal.arguments().size();
        return count < 2
                ? completedFuture(error("Incorrect number of arguments, " + count))
                : function.apply(proposal.arguments().get(1));
    }

    private CompletableFuture<Response> join(ByteString block) {
        try {
            return administration
                    .join(Block.parseFrom(block))
                    .thenApply(joined -> joined.isAccepted()
                            ? success(ByteString.EMPTY)
                            : error(notJoined(block, joined.rejection())));
        } catch (InvalidProtocolBufferException e) {
            return completedFuture(error("Failed to reconstruct the genesis block, " + e.getMessage()));
        }
    }

    /** Scripts that may run twice recognise a joined channel by Fabric's words. */
    private static String notJoined(ByteString block, Rejection why) {
        return why.reason().equals("joined-already")
                ? "cannot create ledger from genesis block: ledger [" + channelOf(block)
                        + "] already exists with state [ACTIVE]; " + why.detail()
                : "\"JoinChain\" failed: " + why.detail();
    }

    private CompletableFuture<Response> forAdministrators(
            UnpackedProposal proposal, Supplier<CompletableFuture<Response>> function) {
        return access.checkLocal(LocalRole.ADMIN, proposal.creator())
                .map(refusal ->
                        completedFuture(denied(proposal, RefusalTexts.ofLocalProposal(LocalRole.ADMIN, refusal))))
                .orElseGet(function);
    }

    /** Fabric's functions differ in their brackets, and JoinChain names the channel of its block. */
    private static Response denied(UnpackedProposal proposal, String why) {
        return error("access denied for [" + proposal.function() + "]"
                + switch (proposal.function()) {
                    case "JoinChain" -> "[" + channelOf(proposal.arguments().get(1)) + "]: [" + why + "]";
                    case "JoinChainBySnapshot" -> ": [" + why + "]";
                    default -> ": " + why;
                });
    }

    private static String channelOf(ByteString block) {
        try {
            BlockData data =
                    BoundedParser.parse(block, Block.getDefaultInstance()).getData();
            Envelope first = BoundedParser.parse(
                    data.getDataCount() == 0 ? ByteString.EMPTY : data.getData(0), Envelope.getDefaultInstance());
            Payload payload = BoundedParser.parse(first.getPayload(), Payload.getDefaultInstance());
            return Printable.of(
                    BoundedParser.parse(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance())
                            .getChannelId());
        } catch (InvalidProtocolBufferException malformed) {
            return "";
        }
    }

    /** Joins with a snapshot. Joining goes on when the caller has waited long enough; JoinBySnapshotStatus tells of the end. */
    private CompletableFuture<Response> joinWith(String folder) {
        if (folder.isEmpty()) {
            return completedFuture(error("Cannot join the channel, no snapshot directory provided"));
        }
        return administration
                .join(Path.of(folder))
                .thenApply(joined -> joined.isAccepted()
                        ? success(ByteString.EMPTY)
                        : error("cannot create ledger from snapshot " + folder + ": "
                                + joined.rejection().detail()))
                .completeOnTimeout(success(ByteString.EMPTY), PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private Response joining() {
        JoinBySnapshotStatus.Builder status = JoinBySnapshotStatus.newBuilder();
        administration
                .joiningWith()
                .ifPresent(folder -> status.setInProgress(true).setBootstrappingSnapshotDir(folder.toString()));
        return success(status.build().toByteString());
    }

    private Response list(UnpackedProposal proposal) {
        Optional<Rejection> refusal = access.checkLocal(LocalRole.MEMBER, proposal.creator());
        if (refusal.isPresent()) {
            return denied(proposal, RefusalTexts.ofLocalProposal(LocalRole.MEMBER, refusal.get()));
        }
        ChannelQueryResponse.Builder answer = ChannelQueryResponse.newBuilder();
        for (ChannelId channel : channels.names()) {
            answer.addChannels(ChannelInfo.newBuilder().setChannelId(channel.name()));
        }
        return success(answer.build().toByteString());
    }

    private static CompletableFuture<Response> configBlock(ServedChannel channel) {
        return channel.configBlock()
                .thenApply(block -> block.map(SystemChaincode::success)
                        .orElseGet(() -> error("cannot serve the configuration block. " + channel.beginning()
                                + "; GetChannelConfig returns the configuration")));
    }

    private CompletableFuture<Response> ofChannel(
            UnpackedProposal proposal, ByteString name, Function<ServedChannel, CompletableFuture<Response>> answer) {
        Optional<ServedChannel> channel = channels.find(name.toStringUtf8());
        if (channel.isEmpty()) {
            return completedFuture(error((proposal.function().equals("GetConfigBlock") ? "Unknown" : "unknown")
                    + " channel ID, " + name.toStringUtf8()));
        }
        Optional<Rejection> refusal =
                access.checkChannel(channel.get().id(), NAME + "/" + proposal.function(), proposal.creator());
        return refusal.isPresent()
                ? completedFuture(error("access denied for [" + proposal.function() + "][" + name.toStringUtf8() + "]: "
                        + refusal.get().detail()))
                : answer.apply(channel.get());
    }
}
