package dev.grapevine.cli.chaincode;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.chaincode.script.ScriptedShim;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.DelState;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.PutStateMetadata;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.StateMetadata;

/**
 * A chaincode service that can misbehave. Its functions: {@code put KEY VALUE}, {@code get KEY},
 * {@code keep COLLECTION KEY VALUE}, {@code hide COLLECTION} and {@code purge COLLECTION} with the transient {@code key} and {@code value},
 * {@code hang} until it is released, and {@code nonsense}.
 */
final class ScriptedChaincode implements AutoCloseable {
    /** For each transaction that hangs, what lets it go on with a read. */
    final BlockingQueue<Runnable> hanging = new LinkedBlockingQueue<>();

    /** The texts of the errors that peers have sent. */
    final BlockingQueue<String> errors = new LinkedBlockingQueue<>();

    /** Streams that peers have open. */
    final AtomicInteger streams = new AtomicInteger();

    final AtomicInteger invocations = new AtomicInteger();

    private final Server server;

    ScriptedChaincode(String id, int port) throws IOException {
        this(id, port, InsecureServerCredentials.create());
    }

    ScriptedChaincode(String id, int port, ServerCredentials credentials) throws IOException {

        this.server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), credentials)
                .addService(ScriptedShim.service(peer -> connect(id, peer)))
                .build()
                .start();
    }

    private ScriptedShim connect(String id, StreamObserver<ChaincodeMessage> peer) {
        streams.incrementAndGet();
        ScriptedShim shim = new ScriptedShim(invocation -> run(invocation)
                .whenComplete((payload, failure) -> {
                    if (failure != null) {
                        errors.add(Throwables.getRootCause(failure).getMessage());
                    }
                })
                .thenApply(Invocation::success));
        CompletableFuture<Void> unused = shim.ended().thenRun(streams::decrementAndGet);
        return shim.register(id, peer);
    }

    private CompletableFuture<ByteString> run(Invocation call) {
        invocations.incrementAndGet();
        return switch (call.argument(0)) {
            case "put" -> call.put(Invocation.PUBLIC, call.argument(1), ByteString.copyFromUtf8(call.argument(2)));
            case "get" -> call.get(call.argument(1));
            case "keep" -> call.put(call.argument(1), call.argument(2), ByteString.copyFromUtf8(call.argument(3)));
            case "hide" -> call.put(call.argument(1), secret(call, "key").toStringUtf8(), secret(call, "value"));
            case "renew" ->
                call.request(
                        ChaincodeMessage.Type.PUT_STATE_METADATA,
                        PutStateMetadata.newBuilder()
                                .setCollection(call.argument(1))
                                .setKey(call.argument(2))
                                .setMetadata(StateMetadata.newBuilder().setMetakey("renewed")));
            case "purge" ->
                call.request(
                        ChaincodeMessage.Type.PURGE_PRIVATE_DATA,
                        DelState.newBuilder().setCollection(call.argument(1)).setKeyBytes(secret(call, "key")));
            case "hang" -> hang().thenCompose(released -> call.get("late"));
            default -> call.request(ChaincodeMessage.Type.READY, Response.newBuilder());
        };
    }

    private CompletableFuture<Void> hang() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        hanging.add(() -> released.complete(null));
        return released;
    }

    private static ByteString secret(Invocation invocation, String name) {
        Proposal proposal = Invocation.parse(invocation.call().getProposal().getProposalBytes(), Proposal.parser());
        return Invocation.parse(proposal.getPayload(), ChaincodeProposalPayload.parser())
                .getTransientMapOrThrow(name);
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }
}
