package dev.grapevine.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.server.PeerConnection;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.json.GoJson;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSupportGrpc;
import org.hyperledger.fabric.protos.peer.Response;

/** A chaincode in the test's JVM that dials a peer, registers, and answers every transaction with its id. */
public final class TestShim implements StreamObserver<ChaincodeMessage>, AutoCloseable {
    private final CompletableFuture<Status> ended = new CompletableFuture<>();
    private final String id;
    private final ManagedChannel channel;
    private final StreamObserver<ChaincodeMessage> peer;

    /** An empty certificate stands for none. */
    public TestShim(String id, Endpoint address, Optional<PeerConnection.Tls> tls) {
        this.id = id;
        channel = ClientChannels.to(address, tls.map(TestShim::context).orElse(null))
                .build();
        synchronized (this) {
            peer = ChaincodeSupportGrpc.newStub(channel).register(this);
            peer.onNext(register(id));
        }
    }

    public static ChaincodeMessage register(String id) {
        return ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.REGISTER)
                .setPayload(ChaincodeID.newBuilder().setName(id).build().toByteString())
                .build();
    }

    /** Dials as the file says that a builder's {@code run} is given. */
    public static TestShim of(ByteString chaincodeJson) throws IOException {
        GoJson file = GoJson.parse("chaincode.json", chaincodeJson);
        PeerConnection.Tls tls = new PeerConnection.Tls(
                ByteString.copyFromUtf8(file.field("client_cert").string()),
                ByteString.copyFromUtf8(file.field("client_key").string()),
                ByteString.copyFromUtf8(file.field("root_cert").string()));
        return new TestShim(
                file.field("chaincode_id").string(),
                Endpoint.parse(file.field("peer_address").string()).value(),
                tls.ca().isEmpty() ? Optional.empty() : Optional.of(tls));
    }

    private static SslContext context(PeerConnection.Tls tls) {
        return ClientChannels.tls(
                Optional.of(tls.certificate())
                        .filter(certificate -> !certificate.isEmpty())
                        .map(certificate ->
                                TlsCredentials.ofPem(certificate, tls.key()).keyManager()),
                TlsTrust.ofPem(List.of(tls.ca())).servers());
    }

    /** Waits until the peer has ended the call, and returns its reason. */
    public String end() {
        return ended.orTimeout(1, TimeUnit.MINUTES).join().toString();
    }

    @Override
    public synchronized void onNext(ChaincodeMessage message) {
        if (message.getType() == ChaincodeMessage.Type.TRANSACTION) {
            peer.onNext(ChaincodeMessage.newBuilder()
                    .setType(ChaincodeMessage.Type.COMPLETED)
                    .setChannelId(message.getChannelId())
                    .setTxid(message.getTxid())
                    .setPayload(Response.newBuilder()
                            .setStatus(200)
                            .setMessage(id)
                            .build()
                            .toByteString())
                    .build());
        }
    }

    @Override
    public void onError(Throwable failure) {
        ended.complete(Status.fromThrowable(failure));
        close();
    }

    @Override
    public void onCompleted() {
        ended.complete(Status.OK);
        close();
    }

    /** Disconnects as a killed process does. */
    @Override
    public void close() {
        channel.shutdownNow();
    }
}
