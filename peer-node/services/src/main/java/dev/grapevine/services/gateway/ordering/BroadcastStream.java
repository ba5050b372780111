package dev.grapevine.services.gateway.ordering;

import dev.grapevine.comm.grpc.BoundedMarshaller;
import dev.grapevine.services.gateway.failover.NodeConnection;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/** A stream to an ordering node that carries one transaction at a time. Answers are told on the network's threads. It has one user at a time. */
final class BroadcastStream extends ClientCall.Listener<BroadcastResponse> {
    /** An answer is a status and a sentence. */
    private static final int MAX_ANSWER_BYTES = 64 << 10;

    private static final MethodDescriptor<Envelope, BroadcastResponse> METHOD =
            BoundedMarshaller.forResponses(AtomicBroadcastGrpc.getBroadcastMethod());
    private static final CallOptions OPTIONS =
            CallOptions.DEFAULT.withExecutor(Runnable::run).withMaxInboundMessageSize(MAX_ANSWER_BYTES);

    private final ClientCall<Envelope, BroadcastResponse> call;
    private volatile CompletableFuture<BroadcastResponse> answer = new CompletableFuture<>();

    /** OK while the stream goes on. */
    private volatile Status end = Status.OK;

    private volatile boolean connected;

    private BroadcastStream(NodeConnection.Use connection) {
        this.call = connection
                .channel()
                .newCall(
                        METHOD,
                        OPTIONS.withStreamTracerFactory(connection.tracer()).withStreamTracerFactory(new Opening()));
    }

    /** Notes that the stream has opened. A call that gRPC may repeat skips {@code onReady} if it is no longer ready by then. */
    private final class Opening extends ClientStreamTracer.Factory {
        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundHeaders() {
                    connected = true;
                }
            };
        }
    }

    /** Opens a stream that outlives the client's call in which it is made. */
    static BroadcastStream over(NodeConnection.Use connection) {
        Context client = Context.ROOT.attach();
        try {
            BroadcastStream stream = new BroadcastStream(connection);
            stream.call.start(stream, new Metadata());
            return stream;
        } finally {
            Context.ROOT.detach(client);
        }
    }

    /** Sends a transaction, once the one before has been answered; fails with the status with which the stream ends. */
    CompletableFuture<BroadcastResponse> send(Envelope transaction) {
        CompletableFuture<BroadcastResponse> next = new CompletableFuture<>();
        answer = next;
        if (end.isOk()) {
            call.request(1);
            call.sendMessage(transaction);
        } else {
            next.completeExceptionally(end.asRuntimeException());
        }
        return next;
    }

    /** Whether the stream goes on, and the node has read what it was sent: a node that answers without reading must not fill the heap. */
    boolean isFit() {
        return end.isOk() && call.isReady();
    }

    /** Ends a stream without a transaction under way, so that the node logs no error. */
    void finish() {
        call.halfClose();
    }

    /** Breaks the stream off, and lets go of what the node has not read. */
    void cancel() {
        call.cancel("the gateway no longer needs the stream", null);
    }

    /** Whether the stream has had a connection, so that the node may have received what was sent. */
    boolean wasConnected() {
        return connected;
    }

    @Override
    public void onMessage(BroadcastResponse response) {
        answer.complete(response);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        end = status.isOk() ? Status.UNAVAILABLE.withDescription("it ended the call without a response") : status;
        answer.completeExceptionally(end.asRuntimeException());
    }
}
