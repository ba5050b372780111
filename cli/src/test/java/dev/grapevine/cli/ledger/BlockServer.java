package dev.grapevine.cli.ledger;

import com.google.common.collect.Lists;
import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Serves any blocks through Deliver and QSCC, and can break its stream. Its index finds every transaction ID in the last block. */
final class BlockServer implements AutoCloseable {
    final List<Block> blocks = new CopyOnWriteArrayList<>();

    /** Deliver calls {@link #failure} in place of sending this block. */
    volatile int failingBlock = -1;

    volatile Consumer<StreamObserver<DeliverResponse>> failure = StreamObserver::onCompleted;

    /** The history of every key. */
    final List<KeyChange> changes = new CopyOnWriteArrayList<>();

    /** The functions of system chaincodes that were called. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    /** Signs a header and the number of the last configuration block. */
    BiFunction<BlockHeader, Long, BlockMetadata> orderers = new BlockSigner(HandmadeChannel.ORDERER)::sign;

    /** The blocks before this one are pruned. */
    volatile int first;

    /** Whether it lacks the system chaincode of a Grapevine peer. */
    volatile boolean isGoPeer;

    private final Server server;
    private long lastConfig;

    BlockServer() throws IOException {
        server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), InsecureServerCredentials.create())
                .addService(new Queries())
                .addService(new Delivery())
                .build()
                .start();
    }

    String address() {
        return "localhost:" + server.getPort();
    }

    void commit(List<TxValidationCode> codes, ByteString... entries) {
        Block.Builder block = Block.newBuilder();
        block.getDataBuilder().addAllData(List.of(entries));
        block.getHeaderBuilder()
                .setNumber(blocks.size())
                .setPreviousHash(
                        blocks.isEmpty()
                                ? ByteString.EMPTY
                                : BlockHash.ofHeader(blocks.getLast().getHeader()))
                .setDataHash(BlockHash.ofData(block.build()));
        lastConfig = TransactionHeader.isConfiguration(block.build()) ? blocks.size() : lastConfig;
        block.setMetadata(orderers.apply(block.getHeader(), lastConfig).toBuilder()
                .setMetadata(
                        2, ByteString.copyFrom(Bytes.toArray(Lists.transform(codes, TxValidationCode::getNumber)))));
        blocks.add(block.build());
    }

    /** Runs a command against this server. */
    CommandRun run(MemberFiles caller, String... words) {
        Stream<String> connection = Stream.of(
                "--channel=" + HandmadeChannel.NAME,
                "--peer=" + address(),
                "--msp-dir=" + caller.msp(),
                "--msp-id=Org1MSP");
        return CommandRun.of(Stream.concat(Stream.of(words), connection).toArray(String[]::new));
    }

    private ByteString firstTransaction(ByteString id) {
        Block block = blocks.get(blocks.size() - 1);
        int index = Lists.transform(block.getData().getDataList(), TransactionParser::id)
                .indexOf(id);
        return ProcessedTransaction.newBuilder()
                .setTransactionEnvelope(Invocation.parse(block.getData().getData(index), Envelope.parser()))
                .setValidationCode(ClaimedVerdict.of(block).codes().byteAt(index))
                .build()
                .toByteString();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private final class Queries extends EndorserGrpc.EndorserImplBase {
        @Override
        public void processProposal(SignedProposal signed, StreamObserver<ProposalResponse> client) {
            ByteString payload = Invocation.parse(signed.getProposalBytes(), Proposal.parser())
                    .getPayload();
            ByteString input =
                    Invocation.parse(payload, ChaincodeProposalPayload.parser()).getInput();
            List<ByteString> words = Invocation.parse(input, ChaincodeInvocationSpec.parser())
                    .getChaincodeSpec()
                    .getInput()
                    .getArgsList();
            String function = words.get(0).toStringUtf8();
            calls.add(function);
            if (isGoPeer && function.equals("GetHistoryForKey")) {
                client.onNext(ProposalResponse.newBuilder()
                        .setResponse(Response.newBuilder()
                                .setStatus(500)
                                .setMessage(
                                        "make sure the chaincode grapevine has been successfully defined on channel lab"
                                                + " and try again: chaincode grapevine not found"))
                        .build());
                client.onCompleted();
                return;
            }
            ByteString answer = switch (function) {
                case "GetHistoryForKey" ->
                    KeyChanges.newBuilder().addAllChanges(changes).build().toByteString();
                case "GetTransactionByID" -> firstTransaction(words.get(2));
                case "GetChainInfo" ->
                    BlockchainInfo.newBuilder().setHeight(blocks.size()).build().toByteString();
                case "GetBlockByNumber" ->
                    blocks.get(Integer.parseInt(words.get(2).toStringUtf8())).toByteString();
                default -> blocks.get(blocks.size() - 1).toByteString();
            };
            client.onNext(ProposalResponse.newBuilder()
                    .setResponse(Response.newBuilder().setStatus(200).setPayload(answer))
                    .build());
            client.onCompleted();
        }
    }

    private final class Delivery extends DeliverGrpc.DeliverImplBase {
        @Override
        public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> client) {
            return new StreamObserver<>() {
                @Override
                public void onNext(Envelope request) {
                    ByteString seek = Invocation.parse(request.getPayload(), Payload.parser())
                            .getData();
                    send(
                            (int) Invocation.parse(seek, SeekInfo.parser())
                                    .getStart()
                                    .getSpecified()
                                    .getNumber(),
                            client);
                }

                @Override
                public void onError(Throwable hangUp) {
                    // The client hangs up when it has its last block.
                }

                @Override
                public void onCompleted() {
                    // The stream stays open at the end of the chain.
                }
            };
        }

        private void send(int start, StreamObserver<DeliverResponse> client) {
            if (start < first) {
                client.onNext(
                        DeliverResponse.newBuilder().setStatus(Status.NOT_FOUND).build());
                return;
            }
            for (int number = start; number < blocks.size(); number++) {
                if (number == failingBlock) {
                    failure.accept(client);
                    return;
                }
                client.onNext(DeliverResponse.newBuilder()
                        .setBlock(blocks.get(number))
                        .build());
            }
        }
    }
}
