package dev.grapevine.cli.channel;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import dev.grapevine.proto.state.KeyState;
import dev.grapevine.proto.state.KeyStates;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChannelInfo;
import org.hyperledger.fabric.protos.peer.ChannelQueryResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** The system chaincodes of a {@link FakeNode}. */
final class FakeEndorser extends EndorserGrpc.EndorserImplBase {
    static final Block BLOCK = Block.newBuilder()
            .setHeader(BlockHeader.newBuilder().setNumber(6))
            .setData(BlockData.newBuilder())
            .build();
    private static final long NEWEST = -1;
    private static final ByteString BLUE = ByteString.copyFromUtf8("blue");

    private final FakeNode node;
    /** Joined with a snapshot, if any. */
    private final List<ChannelInfo> joined = new CopyOnWriteArrayList<>();

    FakeEndorser(FakeNode node) {
        this.node = node;
    }

    @Override
    public void processProposal(SignedProposal signed, StreamObserver<ProposalResponse> client) {
        List<ByteString> arguments = arguments(signed);
        String function = arguments.get(0).toStringUtf8();
        node.calls.add(function);
        if (node.ignoringProposals) {
            return;
        }
        if (node.refusingProposals) {
            client.onError(Status.RESOURCE_EXHAUSTED.asException());
            return;
        }
        if (function.equals("JoinChainBySnapshot")
                && !arguments.get(1).toStringUtf8().endsWith("damaged")) {
            joined.add(ChannelInfo.newBuilder().setChannelId("harbour").build());
        }
        ByteString payload = switch (function) {
            case "GetChannels" ->
                ChannelQueryResponse.newBuilder()
                        .addChannels(ChannelInfo.newBuilder().setChannelId("lab"))
                        .addAllChannels(joined)
                        .build()
                        .toByteString();
            case "GetChainInfo" -> info().toByteString();
            case "GetConfigBlock" -> BLOCK.toByteString();
            case "GetBlockByNumber" ->
                block(Long.parseUnsignedLong(arguments.get(2).toStringUtf8()));
            case "GetStateByRange" -> keys(arguments.get(2).toStringUtf8()).toByteString();
            case "GetHistoryForKey" -> history(arguments).toByteString();
            default -> ByteString.EMPTY;
        };
        boolean refused = function.equals("JoinChain") && !arguments.get(1).equals(BLOCK.toByteString());
        FakeNode.answer(
                client,
                ProposalResponse.newBuilder()
                        .setResponse(org.hyperledger.fabric.protos.peer.Response.newBuilder()
                                .setStatus(refused ? 500 : 200)
                                .setMessage(refused ? "another block" : "")
                                .setPayload(payload))
                        .build());
    }

    /** The newest change of the key "large" fills an answer. */
    private static KeyChanges history(List<ByteString> arguments) {
        boolean isFull = arguments.get(2).toStringUtf8().equals("large")
                && !arguments.get(arguments.size() - 1).toStringUtf8().equals("9:0");
        KeyChange.Builder change = isFull
                ? KeyChange.newBuilder().setBlock(9).setValue(ByteString.copyFromUtf8("v".repeat(2 << 20)))
                : KeyChange.newBuilder().setBlock(4).setValue(BLUE);
        return KeyChanges.newBuilder().addChanges(change).build();
    }

    private BlockchainInfo info() {
        BlockchainInfo.Builder info =
                BlockchainInfo.newBuilder().setHeight(7).setCurrentBlockHash(ByteString.copyFrom(new byte[] {10}));
        if (node.first > 0) {
            info.getBootstrappingSnapshotInfoBuilder().setLastBlockInSnapshot(node.first - 1);
        }
        return info.build();
    }

    /** There are two keys, a1 and a2, which are told one by one. */
    private static KeyStates keys(String start) {
        KeyStates.Builder keys = KeyStates.newBuilder();
        if (start.compareTo("a2") <= 0) {
            keys.addKeys(KeyState.newBuilder()
                    .setKey(start.compareTo("a1") <= 0 ? "a1" : "a2")
                    .setValue(BLUE)
                    .setBlock(3));
        }
        return keys.build();
    }

    /** From the first block on which we differ from others we call transactions invalid. */
    private ByteString block(long wanted) {
        long number = wanted == NEWEST ? BLOCK.getHeader().getNumber() : wanted;
        if (number < node.first) {
            throw new AssertionError("block " + number + " is not here");
        }
        boolean different = Long.compareUnsigned(number, node.differentFrom) >= 0;
        int code = number >= node.validatedHeight ? 254 : different || number == node.differentAt ? 11 : 0;
        ByteString hash =
                node.commitHashes ? Sha256.of(ByteString.copyFromUtf8(number + " " + different)) : ByteString.EMPTY;
        return Block.newBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(number))
                .setData(BlockData.newBuilder().addData(BLUE))
                .setMetadata(BlockMetadata.newBuilder()
                        .addMetadata(ByteString.EMPTY)
                        .addMetadata(ByteString.EMPTY)
                        .addMetadata(ByteString.copyFrom(new byte[] {(byte) code}))
                        .addMetadata(ByteString.EMPTY)
                        .addMetadata(
                                Metadata.newBuilder().setValue(hash).build().toByteString()))
                .build()
                .toByteString();
    }

    private static List<ByteString> arguments(SignedProposal signed) {
        try {
            ChaincodeProposalPayload payload = ChaincodeProposalPayload.parseFrom(
                    Proposal.parseFrom(signed.getProposalBytes()).getPayload());
            return ChaincodeInvocationSpec.parseFrom(payload.getInput())
                    .getChaincodeSpec()
                    .getInput()
                    .getArgsList();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
