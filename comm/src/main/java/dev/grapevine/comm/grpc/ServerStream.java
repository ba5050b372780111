package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.StreamEnd;
import dev.grapevine.comm.Transport;
import dev.grapevine.comm.grpc.admission.InboundCall;
import dev.grapevine.comm.grpc.tls.Certificates;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/** A stream that the other side has opened. */
final class ServerStream extends GrpcStream {
    private final ServerCall<ByteString, ByteString> call;
    private final InboundCall request;
    private boolean closed;

    ServerStream(
            ServerCall<ByteString, ByteString> call,
            Scheduler scheduler,
            InboundCall request,
            ByteString localTlsHash) {
        super(scheduler, localTlsHash);
        this.call = call;
        this.request = request;
        identify(
                Certificates.presentedHash(call.getAttributes()),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    private void closeCall(Status status) {
        if (!closed) {
            closed = true;
            call.close(status, new Metadata());
        }
    }

    /** Receives gRPC's events, on gRPC's own threads. */
    ServerCall.Listener<ByteString> fromGrpc() {
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(ByteString frame) {
                arrived(frame);
            }

            @Override
            public void onReady() {
                scheduler().execute(ServerStream.this::deliverReady);
            }

            @Override
            public void onHalfClose() {
                scheduler().execute(ServerStream.this::peerFinished);
            }

            @Override
            public void onCancel() {
                scheduler().execute(ServerStream.this::peerVanished);
            }
        };
    }

    private void peerFinished() {
        if (deliverEnd(StreamEnd.inOrder("closed by the peer"))) {
            closeCall(Status.OK);
        }
    }

    /** A Go client closes by cancelling its call; only a connection that is lost is an error. */
    private void peerVanished() {
        deliverEnd(
                request.isCancelled()
                        ? StreamEnd.inOrder("cancelled by the peer")
                        : StreamEnd.broken("the connection is lost"));
    }

    @Override
    void trust() {
        request.trust(progress());
    }

    @Override
    void released() {
        // The server keeps nothing for a stream.
    }

    @Override
    boolean canSend() {
        return call.isReady();
    }

    @Override
    void write(ByteString frame) {
        if (!closed) {
            call.sendMessage(frame);
        }
    }

    @Override
    void read(int frames) {
        call.request(frames);
    }

    @Override
    void endInOrder() {
        closeCall(Status.OK);
    }

    @Override
    void endWithError(String reason) {
        if (reason.equals(Transport.WITHHELD_CERTIFICATE)) {
            request.meetWithJavaTls();
        }
        closeCall(Status.ABORTED.withDescription(reason));
    }
}
