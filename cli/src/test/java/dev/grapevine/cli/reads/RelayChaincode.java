package dev.grapevine.cli.reads;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Hex;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;
import org.hyperledger.fabric.protos.peer.Response;

/** A chaincode service that sends the requests in its arguments to the peer, and returns the responses. Every call sets an event. */
final class RelayChaincode implements AutoCloseable {
    static final String NAME = "relay";

    private static final Set<ChaincodeMessage.Type> QUERIES = Set.of(
            ChaincodeMessage.Type.GET_STATE_BY_RANGE,
            ChaincodeMessage.Type.GET_QUERY_RESULT,
            ChaincodeMessage.Type.GET_HISTORY_FOR_KEY);

    private final int port = Ports.free();
    private final ByteString file = ServicePackage.of(
            NAME, "{\"address\":\"" + PeerSpec.LOOPBACK + ":" + port + "\",\"dial_timeout\":\"10s\"}");
    private final String packageId = NAME + ":" + Hex.of(Sha256.of(file));
    private final Server server;

    RelayChaincode() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .directExecutor()
                .addService(
                        ScriptedShim.service(peer -> new ScriptedShim(RelayChaincode::run).register(packageId, peer)))
                .build()
                .start();
    }

    /** Returns the argument for one request. */
    static ByteString request(ChaincodeMessage.Type type, MessageLite.Builder payload) {
        return ChaincodeMessage.newBuilder()
                .setType(type)
                .setPayload(payload.build().toByteString())
                .build()
                .toByteString();
    }

    ByteString packageFile() {
        return file;
    }

    String packageId() {
        return packageId;
    }

    private static CompletableFuture<Response> run(Invocation call) {
        call.emit("called");
        CompletableFuture<ByteString> result = CompletableFuture.completedFuture(ByteString.EMPTY);
        for (ByteString argument : Invocation.parse(call.call().getPayload(), ChaincodeInput.parser())
                .getArgsList()) {
            result = result.thenCompose(before -> relay(call, argument).thenApply(before::concat));
        }
        return result.thenApply(Invocation::success);
    }

    private static CompletableFuture<ByteString> relay(Invocation call, ByteString argument) {
        // A command line cannot carry a binary request.
        if (argument.toStringUtf8().equals(Workload.KEY)) {
            return call.get(Workload.KEY);
        }
        ChaincodeMessage request = Invocation.parse(argument, ChaincodeMessage.parser());
        // The payload passes through an empty message as unknown fields.
        CompletableFuture<ByteString> response =
                call.request(request.getType(), Invocation.parse(request.getPayload(), Empty.parser()).toBuilder());
        if (request.getType() == ChaincodeMessage.Type.INVOKE_CHAINCODE) {
            return response.thenApply(RelayChaincode::resultOfCall);
        }
        return QUERIES.contains(request.getType()) ? response.thenCompose(first -> results(call, first)) : response;
    }

    private static ByteString resultOfCall(ByteString response) {
        ChaincodeMessage end = Invocation.parse(response, ChaincodeMessage.parser());
        if (end.getType() != ChaincodeMessage.Type.COMPLETED) {
            throw new IllegalStateException(end.getPayload().toStringUtf8());
        }
        Response result = Invocation.parse(end.getPayload(), Response.parser());
        if (!result.getMessage().isEmpty()) {
            throw new IllegalStateException(result.getMessage());
        }
        return result.getPayload();
    }

    /** Reads a query to its end, and leaves out the iterator's ID. */
    private static CompletableFuture<ByteString> results(Invocation call, ByteString response) {
        QueryResponse batch = Invocation.parse(response, QueryResponse.parser());
        ByteString results = batch.toBuilder().clearId().clearHasMore().build().toByteString();
        return batch.getHasMore()
                ? call.request(
                                ChaincodeMessage.Type.QUERY_STATE_NEXT,
                                QueryStateNext.newBuilder().setId(batch.getId()))
                        .thenCompose(next -> results(call, next))
                        .thenApply(results::concat)
                : CompletableFuture.completedFuture(results);
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
