package dev.grapevine.services.gateway.ordering;

import com.google.protobuf.MessageLite;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.NodeConnection;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A unary call whose result is its status, on a connection that {@link NodeConnection} watches. It ends with the current gRPC context.
 *
 * @param timeout for one attempt, including the dial
 */
record WatchedCall<Q extends MessageLite, A>(
        Connections connections, RemoteNode node, MethodDescriptor<Q, A> method, Q request, Duration timeout) {
    private static final int MAX_RESPONSE_BYTES = 1024;

    /** @param responded whether the status comes from the other side, and not from a failure of the connection or a timeout */
    record End(Status status, Metadata trailers, boolean responded) {
        boolean isBroken() {
            return !responded && status.getCode() == Status.Code.UNAVAILABLE;
        }
    }

    /** Sends a request that has no effect, and repeats it on a new connection if the first one fails. */
    CompletableFuture<End> ask(Metadata headers, Runnable stalled) {
        Executor inCall = Context.current().fixedContextExecutor(Runnable::run);
        return send(headers, stalled)
                .thenComposeAsync(
                        end -> end.isBroken() ? send(headers, stalled) : CompletableFuture.completedFuture(end),
                        inCall);
    }

    /** Sends the request once. The future never fails. */
    CompletableFuture<End> send(Metadata headers, Runnable stalled) {
        NodeConnection.Use use;
        try {
            use = connections.to(node).use(request.getSerializedSize(), ClientDeadline.overdue(timeout), stalled);
        } catch (IllegalArgumentException useless) {
            return CompletableFuture.completedFuture(
                    new End(Status.UNAVAILABLE.withDescription(useless.getMessage()), new Metadata(), false));
        }
        CallOptions options = CallOptions.DEFAULT
                .withDeadline(connections.clock().deadlineAfter(timeout))
                .withMaxInboundMessageSize(MAX_RESPONSE_BYTES)
                .withStreamTracerFactory(use.tracer());
        // gRPC takes ownership of the headers.
        Metadata own = new Metadata();
        own.merge(headers);
        CompletableFuture<End> ended = new CompletableFuture<>();
        ClientCall<Q, A> call = use.channel().newCall(method, options);
        call.start(
                new ClientCall.Listener<>() {
                    private boolean hasHeaders;

                    @Override
                    public void onHeaders(Metadata received) {
                        hasHeaders = true;
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        use.end(status);
                        // A response without headers has its content type in the trailers.
                        End end = new End(
                                status, trailers, hasHeaders || !trailers.keys().isEmpty());
                        if (end.isBroken()) {
                            connections.failures().note(node, Reasons.of(status));
                        }
                        ended.complete(end);
                    }
                },
                own);
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        return ended;
    }
}
