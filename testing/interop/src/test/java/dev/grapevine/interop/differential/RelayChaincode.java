package dev.grapevine.interop.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Hex;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.Empty;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * A chaincode service whose arguments are messages of the shim protocol. It sends them to the peer one after the other, and returns the peer's
 * responses. The client thus decides what a transaction reads and writes.
 */
final class RelayChaincode implements AutoCloseable {
    static final String NAME = "relay";

    private final ByteString file;
    private final String packageId;
    private final Server server;

    RelayChaincode() throws IOException {
        int port = Ports.free();
        file = ServicePackage.of(
                NAME, "{\"address\":\"%s:%d\",\"dial_timeout\":\"10s\"}".formatted(PeerSpec.LOOPBACK, port));
        packageId = NAME + ":" + Hex.of(Sha256.of(file));
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .directExecutor()
                .addService(
                        ScriptedShim.service(peer -> new ScriptedShim(RelayChaincode::relay).register(packageId, peer)))
                .build()
                .start();
    }

    String packageId() {
        return packageId;
    }

    void installOn(Peer peer) {
        new LifecycleClient(peer.connection(), "").install(packageId, file);
    }

    static ChaincodeMessage request(ChaincodeMessage.Type type, MessageLite.Builder payload) {
        return message(type, payload.build().toByteString());
    }

    private static ChaincodeMessage message(ChaincodeMessage.Type type, ByteString payload) {
        return ChaincodeMessage.newBuilder().setType(type).setPayload(payload).build();
    }

    static ChaincodeInput input(List<ChaincodeMessage> messages) {
        return ChaincodeInput.newBuilder()
                .addAllArgs(messages.stream().map(MessageLite::toByteString).toList())
                .build();
    }

    /** Unpacks the requests of an input, or the responses of a result. */
    static List<ChaincodeMessage> messages(ByteString packed) {
        return Invocation.parse(packed, ChaincodeInput.parser()).getArgsList().stream()
                .map(argument -> Invocation.parse(argument, ChaincodeMessage.parser()))
                .toList();
    }

    private static CompletableFuture<Response> relay(Invocation call) {
        List<ChaincodeMessage> responses = new ArrayList<>();
        CompletableFuture<Boolean> done = CompletableFuture.completedFuture(true);
        for (ChaincodeMessage request : messages(call.call().getPayload())) {
            // An empty message keeps all fields as unknown ones, so it serialises to the same bytes.
            Empty payload = Invocation.parse(request.getPayload(), Empty.parser());
            done = done.thenCompose(previous -> call.request(request.getType(), payload.toBuilder())
                    .thenApply(response -> message(ChaincodeMessage.Type.RESPONSE, response))
                    .exceptionally(
                            error -> message(ChaincodeMessage.Type.ERROR, ByteString.copyFromUtf8(error.toString())))
                    .thenApply(responses::add));
        }
        return done.thenApply(all -> Invocation.success(input(responses).toByteString()));
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
