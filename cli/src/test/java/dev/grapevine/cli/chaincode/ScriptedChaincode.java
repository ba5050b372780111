package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * A chaincode service that speaks the protocol by hand, so that it can misbehave. Its functions: {@code put KEY VALUE}, {@code get KEY},
 * {@code keep COLLECTION KEY VALUE}, {@code hide COLLECTION} and {@code purge COLLECTION} with the transient {@code key} and {@code value},
 * {@code hang} until it is released, and {@code nonsense}.
 */
final class ScriptedChaincode extends ChaincodeGrpc.ChaincodeImplBase implements AutoCloseable {
    /** For each transaction that hangs, what lets it go on with a read. */
    final BlockingQueue<Runnable> hanging = new LinkedBlockingQueue<>();

    /** The texts of the errors that peers have sent. */
    final BlockingQueue<String> errors = new LinkedBlockingQueue<>();

    /** Streams that peers have open. */
    final AtomicInteger streams = new AtomicInteger();

    private final String id;
    private final Server server;

    ScriptedChaincode(String id, int port) throws IOException {
        this(id, port, InsecureServerCredentials.create());
    }

    ScriptedChaincode(String id, int port, ServerCredentials credentials) throws IOException {
        this.id = id;
        this.server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), credentials)
                .addService(this)
                .build()
                .start();
    }

    @Override
    public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) {
        streams.incrementAndGet();
        peer.onNext(ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.REGISTER)
                .setPayload(ChaincodeID.newBuilder().setName(id).build().toByteString())
                .build());
        return new Session(peer);
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    private final class Session implements StreamObserver<ChaincodeMessage> {
        private final StreamObserver<ChaincodeMessage> peer;

        Session(StreamObserver<ChaincodeMessage> peer) {
            this.peer = peer;
        }

        @Override
        public void onNext(ChaincodeMessage message) {
            switch (message.getType()) {
                case TRANSACTION, INIT -> begin(message);
                case RESPONSE ->
                    send(
                            message,
                            ChaincodeMessage.Type.COMPLETED,
                            Response.newBuilder()
                                    .setStatus(200)
                                    .setPayload(message.getPayload())
                                    .build());
                case ERROR -> {
                    errors.add(message.getPayload().toStringUtf8());
                    send(
                            message,
                            ChaincodeMessage.Type.COMPLETED,
                            Response.newBuilder()
                                    .setStatus(500)
                                    .setMessageBytes(message.getPayload())
                                    .build());
                }
                default -> {}
            }
        }

        private void begin(ChaincodeMessage call) {
            List<ByteString> words = arguments(call);
            switch (words.get(0).toStringUtf8()) {
                case "put" ->
                    send(
                            call,
                            ChaincodeMessage.Type.PUT_STATE,
                            PutState.newBuilder()
                                    .setKeyBytes(words.get(1))
                                    .setValue(words.get(2))
                                    .build());
                case "get" ->
                    send(
                            call,
                            ChaincodeMessage.Type.GET_STATE,
                            GetState.newBuilder().setKeyBytes(words.get(1)).build());
                case "keep" ->
                    send(
                            call,
                            ChaincodeMessage.Type.PUT_STATE,
                            PutState.newBuilder()
                                    .setCollectionBytes(words.get(1))
                                    .setKeyBytes(words.get(2))
                                    .setValue(words.get(3))
                                    .build());
                case "hide" ->
                    send(
                            call,
                            ChaincodeMessage.Type.PUT_STATE,
                            PutState.newBuilder()
                                    .setCollectionBytes(words.get(1))
                                    .setKeyBytes(secret(call, "key"))
                                    .setValue(secret(call, "value"))
                                    .build());
                case "purge" ->
                    send(
                            call,
                            ChaincodeMessage.Type.PURGE_PRIVATE_DATA,
                            DelState.newBuilder()
                                    .setCollectionBytes(words.get(1))
                                    .setKeyBytes(secret(call, "key"))
                                    .build());
                case "hang" ->
                    hanging.add(() -> send(
                            call,
                            ChaincodeMessage.Type.GET_STATE,
                            GetState.newBuilder().setKey("late").build()));
                default -> send(call, ChaincodeMessage.Type.READY, Response.getDefaultInstance());
            }
        }

        private ByteString secret(ChaincodeMessage call, String name) {
            try {
                return ChaincodeProposalPayload.parseFrom(
                                Proposal.parseFrom(call.getProposal().getProposalBytes())
                                        .getPayload())
                        .getTransientMapOrThrow(name);
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }

        private List<ByteString> arguments(ChaincodeMessage call) {
            try {
                return ChaincodeInput.parseFrom(call.getPayload()).getArgsList();
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }

        private synchronized void send(ChaincodeMessage of, ChaincodeMessage.Type type, MessageLite payload) {
            peer.onNext(ChaincodeMessage.newBuilder()
                    .setType(type)
                    .setTxid(of.getTxid())
                    .setChannelId(of.getChannelId())
                    .setPayload(payload.toByteString())
                    .build());
        }

        @Override
        public void onError(Throwable failure) {
            streams.decrementAndGet();
        }

        @Override
        public void onCompleted() {
            streams.decrementAndGet();
        }
    }
}
