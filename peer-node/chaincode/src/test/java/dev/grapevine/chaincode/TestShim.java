package dev.grapevine.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.chaincode.server.PeerConnection;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeSupportGrpc;
import org.hyperledger.fabric.protos.peer.Response;

/** A chaincode in the test's JVM that dials a peer, registers, and answers every transaction with its id. */
public final class TestShim implements AutoCloseable {
    private final ManagedChannel channel;
    private final CompletableFuture<Status> ended;

    /** An empty certificate stands for none. */
    public TestShim(String id, Endpoint address, Optional<PeerConnection.Tls> tls) {

        channel = ClientChannels.to(address, tls.map(TestShim::context).orElse(null))
                .build();
        Response response = Response.newBuilder().setStatus(200).setMessage(id).build();
        ScriptedShim shim = new ScriptedShim(call -> CompletableFuture.completedFuture(response));
        ended = shim.ended().whenComplete((status, failure) -> close());
        shim.register(id, ChaincodeSupportGrpc.newStub(channel).register(shim));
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

    /** Disconnects as a killed process does. */
    @Override
    public void close() {
        channel.shutdownNow();
    }
}
