package dev.grapevine.chaincode.script;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/**
 * One stream of a chaincode that runs in this process without Fabric's shim. It has no threads, so a script runs on the
 * thread that delivers the peer's message and must not block.
 */
public final class ScriptedShim implements StreamObserver<ChaincodeMessage> {
    private static final int ERROR = 500;

    /** The functions of a chaincode. A failed result becomes a response with status 500 and the failure's message. */
    @FunctionalInterface
    public interface Script {
        CompletableFuture<Response> run(Invocation invocation);
    }

    private record Transaction(String channel, String id) {
        Transaction(ChaincodeMessage message) {
            this(message.getChannelId(), message.getTxid());
        }
    }

    private final Script script;
    private final Map<Transaction, CompletableFuture<ByteString>> requests = new ConcurrentHashMap<>();
    private final Map<Transaction, ChaincodeEvent> events = new ConcurrentHashMap<>();
    private final CompletableFuture<Status> ended = new CompletableFuture<>();
    private @Nullable StreamObserver<ChaincodeMessage> peer;

    public ScriptedShim(Script script) {
        this.script = script;
    }

    /** Returns a chaincode service, which passes each peer's stream to {@code connect}. */
    public static BindableService service(UnaryOperator<StreamObserver<ChaincodeMessage>> connect) {
        return new ChaincodeGrpc.ChaincodeImplBase() {
            @Override
            public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> toPeer) {
                return connect.apply(toPeer);
            }
        };
    }

    /** Returns the message with which a chaincode begins its stream. */
    public static ChaincodeMessage registration(String packageId) {
        return ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.REGISTER)
                .setPayload(ChaincodeID.newBuilder().setName(packageId).build().toByteString())
                .build();
    }

    /** Registers with a peer, and returns this object as the receiver of that peer's messages. */
    public synchronized ScriptedShim register(String packageId, StreamObserver<ChaincodeMessage> toPeer) {
        peer = toPeer;
        toPeer.onNext(registration(packageId));
        return this;
    }

    /** Completes with the status with which the stream has ended. */
    public CompletableFuture<Status> ended() {
        return ended;
    }

    @Override
    public void onNext(ChaincodeMessage message) {
        switch (message.getType()) {
            case TRANSACTION, INIT -> run(message);
            case RESPONSE, ERROR -> answer(message);
            default -> {
                // REGISTERED, READY and KEEPALIVE need no response.
            }
        }
    }

    private void run(ChaincodeMessage call) {
        CompletableFuture<Void> unused = CompletableFuture.completedFuture(new Invocation(this, call))
                .thenCompose(script::run)
                .exceptionally(ScriptedShim::failure)
                .thenAccept(response -> send(call, ChaincodeMessage.Type.COMPLETED, response));
    }

    private static Response failure(Throwable failure) {
        return Response.newBuilder()
                .setStatus(ERROR)
                .setMessage(String.valueOf(Throwables.getRootCause(failure).getMessage()))
                .build();
    }

    CompletableFuture<ByteString> request(ChaincodeMessage call, ChaincodeMessage.Type type, MessageLite payload) {
        CompletableFuture<ByteString> response = new CompletableFuture<>();
        requests.put(new Transaction(call), response);
        send(call, type, payload);
        return response;
    }

    void emit(ChaincodeMessage call, ChaincodeEvent event) {
        events.put(new Transaction(call), event);
    }

    private void answer(ChaincodeMessage message) {
        CompletableFuture<ByteString> response = requests.remove(new Transaction(message));
        if (response == null) {
            return;
        }
        if (message.getType() == ChaincodeMessage.Type.ERROR) {
            response.completeExceptionally(new IOException(message.getPayload().toStringUtf8()));
        } else {
            response.complete(message.getPayload());
        }
    }

    private synchronized void send(ChaincodeMessage call, ChaincodeMessage.Type type, MessageLite payload) {
        ChaincodeMessage.Builder message = ChaincodeMessage.newBuilder()
                .setType(type)
                .setTxid(call.getTxid())
                .setChannelId(call.getChannelId())
                .setPayload(payload.toByteString());
        if (type == ChaincodeMessage.Type.COMPLETED) {
            Optional.ofNullable(events.remove(new Transaction(call))).ifPresent(message::setChaincodeEvent);
        }
        Objects.requireNonNull(peer, "the shim has not registered").onNext(message.build());
    }

    @Override
    public void onError(Throwable failure) {
        ended.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
        ended.complete(Status.OK);
    }
}
