package dev.grapevine.node.server;

import dev.grapevine.base.time.Completions;
import dev.grapevine.proto.api.OperationRefusedException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends gRPC calls when a future completes, so that no thread has to wait for it. */
public final class LaterResponses {
    private static final Logger log = LoggerFactory.getLogger(LaterResponses.class);

    private LaterResponses() {}

    /** Sends the only response of a call, or the failure. */
    public static <R> void send(StreamObserver<R> client, CompletableFuture<R> response) {
        after(client, response, value -> {
            client.onNext(value);
            client.onCompleted();
        });
    }

    /** Continues a call with a result. If there is none, or {@code next} throws, the call ends with the failure. */
    public static <T> void after(StreamObserver<?> client, CompletableFuture<T> result, Consumer<T> next) {
        CompletableFuture<Void> unused = result.thenAccept(next).whenComplete((done, failure) -> {
            if (failure != null) {
                client.onError(statusOf(failure).asRuntimeException());
            }
        });
    }

    private static Status statusOf(Throwable failure) {
        Throwable cause = Completions.cause(failure);
        if (cause instanceof StatusRuntimeException thrown) {
            return thrown.getStatus();
        }
        if (cause instanceof TimeoutException) {
            return Status.UNAVAILABLE.withDescription(
                    "the node is overloaded: its event loop has not responded in time");
        }
        if (cause instanceof IllegalArgumentException) {
            return Status.INVALID_ARGUMENT.withDescription(cause.getMessage());
        }
        if (!(cause instanceof OperationRefusedException)) {
            log.warn("A client's call failed", cause);
        }
        return Status.UNAVAILABLE.withDescription(cause.getMessage());
    }
}
