package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.admission.ProposalRefusal;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.proto.ChannelId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.peer.ChannelInfo;
import org.hyperledger.fabric.protos.peer.ChannelQueryResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.JoinBySnapshotStatus;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Calls to the system chaincodes of a peer, as the {@code peer channel} command makes them. */
public record PeerClient(Connection connection, Duration timeout) {
    static final int OK = 200;
    private static final long NEWEST = -1;

    public PeerClient(Connection connection) {
        this(connection, Duration.ofMinutes(1));
    }

    /** Joins the channel of a configuration block. */
    public void join(ByteString block) {
        query("", "cscc", "JoinChain", block);
    }

    /**
     * Joins a channel with a snapshot. The peer may still be joining afterwards, or fail later.
     *
     * @param folder where the peer finds it
     */
    public void joinWithSnapshot(String folder) {
        query("", "cscc", "JoinChainBySnapshot", ByteString.copyFromUtf8(folder));
    }

    public boolean isJoiningWithSnapshot() {
        return parse(query("", "cscc", "JoinBySnapshotStatus"), JoinBySnapshotStatus.parser())
                .getInProgress();
    }

    /** Names of the joined channels. */
    public List<String> channels() {
        return parse(query("", "cscc", "GetChannels"), ChannelQueryResponse.parser()).getChannelsList().stream()
                .map(ChannelInfo::getChannelId)
                .toList();
    }

    /** The configuration of a channel that is in force. */
    public ChannelConfig config(String channel) {
        Config config = parse(query("", "cscc", "GetChannelConfig", ByteString.copyFromUtf8(channel)), Config.parser());
        return Input.accepted(
                AnyRelease.read(
                        FabricRules.NEWEST,
                        rules -> ChannelConfig.of(
                                new ChannelId(channel), config, SignatureProvider.bouncyCastle(), rules)),
                "the configuration of " + channel + " cannot be read");
    }

    /** Height and hashes of a chain. */
    public BlockchainInfo info(String channel) {
        return parse(query(channel, "qscc", "GetChainInfo", ByteString.copyFromUtf8(channel)), BlockchainInfo.parser());
    }

    /** Number of the first block that is there. */
    public static long firstBlock(BlockchainInfo info) {
        return info.hasBootstrappingSnapshotInfo()
                ? info.getBootstrappingSnapshotInfo().getLastBlockInSnapshot() + 1
                : 0;
    }

    /**
     * One block of a chain.
     *
     * @param number unsigned; the largest there is stands for the newest block
     */
    public Block block(String channel, long number) {
        Response response = askForBlock(channel, number);
        requireSuccess(response);
        return parse(response.getPayload(), Block.parser());
    }

    /** Returns a block, or passes on why QSCC does not serve it, as after a pruning or to a caller whom an ACL excludes. */
    public Optional<Block> blockIfServed(String channel, long number, Consumer<String> refusal) {
        Response response = askForBlock(channel, number);
        if (response.getStatus() != OK) {
            refusal.accept(response.getMessage());
            return Optional.empty();
        }
        return Optional.of(parse(response.getPayload(), Block.parser()));
    }

    private Response askForBlock(String channel, long number) {
        ByteString text = ByteString.copyFromUtf8(Long.toUnsignedString(number));
        return respond(channel, "qscc", "GetBlockByNumber", ByteString.copyFromUtf8(channel), text);
    }

    /**
     * One block of a chain.
     *
     * @param which the block's number, or {@code oldest}, {@code newest} or {@code config}
     */
    public Block block(String channel, String which) {
        return switch (which) {
            case "oldest" -> block(channel, firstBlock(info(channel)));
            case "newest" -> block(channel, NEWEST);
            case "config" ->
                parse(query("", "cscc", "GetConfigBlock", ByteString.copyFromUtf8(channel)), Block.parser());
            default -> block(channel, number(which));
        };
    }

    /** Returns the first block that has a transaction with this ID. */
    public Block blockOfTransaction(String channel, String id) {
        return parse(
                query(channel, "qscc", "GetBlockByTxID", ByteString.copyFromUtf8(channel), ByteString.copyFromUtf8(id)),
                Block.parser());
    }

    /** Returns the envelope of the first transaction with this ID, unless that one is invalid or QSCC does not serve it. */
    public Optional<ByteString> validTransaction(String channel, String id) {
        Response response = respond(
                channel, "qscc", "GetTransactionByID", ByteString.copyFromUtf8(channel), ByteString.copyFromUtf8(id));
        if (response.getStatus() != OK) {
            return Optional.empty();
        }
        // Java's parser refuses some envelopes that are valid.
        return Optional.ofNullable(
                        Fields.read(MessageType.of(ProcessedTransaction.getDescriptor()), response.getPayload()))
                .filter(found ->
                        found.number(ProcessedTransaction.VALIDATIONCODE_FIELD_NUMBER) == TxValidationCode.VALID_VALUE)
                .map(found -> found.messageOrEmpty(ProcessedTransaction.TRANSACTIONENVELOPE_FIELD_NUMBER)
                        .toByteString());
    }

    private static long number(String which) {
        try {
            return Long.parseUnsignedLong(which);
        } catch (NumberFormatException e) {
            throw new CommandFailure(
                    "'" + which + "' is not a valid block; give a number, oldest, newest or config", e);
        }
    }

    /**
     * Asks a system chaincode.
     *
     * @param channel the channel in the proposal's header; its readers may ask. Empty for questions to the node as a whole, which are for members of
     *     its organisation
     */
    ByteString query(String channel, String chaincode, String function, ByteString... arguments) {
        Response response = respond(channel, chaincode, function, arguments);
        requireSuccess(response);
        return response.getPayload();
    }

    static void requireSuccess(Response response) {
        if (response.getStatus() != OK) {
            throw new CommandFailure("the node refused: " + response.getMessage());
        }
    }

    Response respond(String channel, String chaincode, String function, ByteString... arguments) {
        return send(connection.requests().proposal(channel, chaincode, function, arguments))
                .getResponse();
    }

    ProposalResponse send(Proposal proposal) {
        SignedProposal signed = connection.requests().sign(proposal);
        ProposalResponse response = connection.call(() -> EndorserGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .processProposal(signed));
        if (ProposalRefusal.is(response)) {
            // A caller would take it for the chaincode's answer that something does not exist.
            requireSuccess(response.getResponse());
        }
        return response;
    }

    static <M> M parse(ByteString bytes, Parser<M> parser) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("the node's response does not parse", e);
        }
    }
}
