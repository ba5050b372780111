package dev.grapevine.services.gateway;

import com.google.protobuf.MessageLite;
import dev.grapevine.comm.grpc.BoundedMarshaller;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.NodeConnection;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks another peer one thing: sends one request and takes one answer.
 *
 * @param headers makes the headers of a request
 */
record RemoteCalls(Connections connections, Supplier<Metadata> headers) {
    RemoteCalls(Connections connections) {
        this(connections, Metadata::new);
    }

    /**
     * Begins a call, which ends with the {@linkplain io.grpc.Context#current() context} that it is made in.
     *
     * @param patience for everything, connecting included
     * @param stalled run if another peer should be tried meanwhile
     * @param received gets the headers of the response, or the trailers of an error, before the result completes
     * @return fails with a {@link StatusRuntimeException} if there is no answer
     */
    <Q extends MessageLite, A> CompletableFuture<A> ask(
            RemoteNode node,
            MethodDescriptor<Q, A> method,
            Q request,
            Duration patience,
            Runnable stalled,
            Metadata received) {
        Deadline deadline = connections.clock().deadlineAfter(patience);
        CompletableFuture<A> answer = new CompletableFuture<>();
        attempt(node, method, request, deadline, true, stalled, received, answer);
        return answer;
    }

    private <Q extends MessageLite, A> void attempt(
            RemoteNode node,
            MethodDescriptor<Q, A> method,
            Q request,
            Deadline deadline,
            boolean mayRepeat,
            Runnable stalled,
            Metadata received,
            CompletableFuture<A> answer) {

        NodeConnection.Use use;
        try {
            Duration overdue = ClientDeadline.overdue(Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
            use = connections.to(node).use(request.getSerializedSize(), overdue, stalled);
        } catch (IllegalArgumentException useless) {
            answer.completeExceptionally(
                    GatewayErrors.of(Status.Code.UNAVAILABLE, String.valueOf(useless.getMessage())));
            return;
        }
        ClientCall<Q, A> call = use.channel()
                .newCall(
                        BoundedMarshaller.forResponses(method),
                        CallOptions.DEFAULT.withDeadline(deadline).withStreamTracerFactory(use.tracer()));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        received.merge(headers);
                    }

                    @Override
                    public void onMessage(A message) {
                        connections.failures().forget(node.address());
                        answer.complete(message);
                    }

                    @Override
                    public void onClose(Status end, Metadata trailers) {
                        Status status = explained(end, node, use);
                        use.end(status);
                        if (answer.isDone()) {
                            return;
                        }
                        if (hasFailed(status, deadline)) {
                            connections.failed(node, Reasons.of(status));
                        }
                        // The connection may have ended since it was last used, and a new one will do.
                        if (mayRepeat && status.getCode() == Status.Code.UNAVAILABLE) {
                            attempt(node, method, request, deadline, false, stalled, received, answer);
                        } else {
                            received.merge(trailers);
                            answer.completeExceptionally(
                                    status.isOk()
                                            ? GatewayErrors.of(
                                                    Status.Code.UNAVAILABLE, "it ended the call without a response")
                                            : status.asRuntimeException());
                        }
                    }
                },
                headers.get());
        // A second message would be a fault of the other side; asking for it lets gRPC notice the end of the call.
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
    }

    /** gRPC describes a dial that gets no response by the time of the name's lookup. */
    private static Status explained(Status end, RemoteNode node, NodeConnection.Use use) {
        return end.getCode() == Status.Code.DEADLINE_EXCEEDED
                        && use.channel().getState(false) == ConnectivityState.CONNECTING
                ? end.withDescription("no connection could be made to " + node.address()
                        + "; its host is down, or its port is blocked or not forwarded")
                : end;
    }

    /** Whether the node is to blame for the end of a call, and not a client that had less patience. */
    private static boolean hasFailed(Status status, Deadline deadline) {
        return status.getCode() == Status.Code.UNAVAILABLE
                || (status.getCode() == Status.Code.DEADLINE_EXCEEDED && deadline.isExpired());
    }
}
