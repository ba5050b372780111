package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.StreamEnd;
import dev.grapevine.comm.grpc.admission.HandshakeByteLimit;
import dev.grapevine.comm.grpc.tls.Certificates;
import io.grpc.Attributes;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;

/** A stream that we have opened. */
final class ClientStream extends GrpcStream {
    /** How long the other side may take to end a stream that we have closed. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final ClientCall<ByteString, ByteString> call;
    private final HandshakeByteLimit allowance;
    private final Runnable released;
    private boolean identified;
    private volatile boolean finished;

    /** @param released told once when the stream no longer needs its connection */
    ClientStream(
            ClientCall<ByteString, ByteString> call,
            Scheduler scheduler,
            HandshakeByteLimit allowance,
            ByteString localTlsHash,
            Runnable released) {
        super(scheduler, localTlsHash);
        this.call = call;
        this.allowance = allowance;
        this.released = released;
    }

    void start() {
        call.start(fromGrpc(), new Metadata());
    }

    /** Receives gRPC's events, on gRPC's own threads. */
    private ClientCall.Listener<ByteString> fromGrpc() {
        return new ClientCall.Listener<>() {
            @Override
            public void onMessage(ByteString frame) {
                arrived(frame);
            }

            @Override
            public void onReady() {
                scheduler().execute(ClientStream.this::deliverReady);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                finished = true;
                scheduler().execute(() -> deliverEnd(end(status)));
            }
        };
    }

    private static StreamEnd end(Status status) {
        if (status.getCode() == Status.Code.ABORTED) {
            return StreamEnd.aborted(String.valueOf(status.getDescription()));
        }
        String detail = status.getCode() + " " + status.getDescription();
        return status.isOk() ? StreamEnd.inOrder(detail) : StreamEnd.broken(detail);
    }

    /** A client knows its connection's certificates only when something has come over it. */
    @Override
    void arriving() {
        if (!identified) {
            identified = true;
            Attributes attributes = call.getAttributes();
            identify(Certificates.presentedHash(attributes), attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        }
    }

    @Override
    void trust() {
        allowance.lift(progress());
    }

    @Override
    void released() {
        released.run();
    }

    @Override
    boolean canSend() {
        return call.isReady();
    }

    @Override
    void write(ByteString frame) {
        call.sendMessage(frame);
    }

    @Override
    void read(int frames) {
        call.request(frames);
    }

    @Override
    void endInOrder() {
        call.halfClose();
        new Alarm(scheduler()).set(PATIENCE, () -> {
            if (!finished) {
                call.cancel("closed", null);
            }
        });
    }

    @Override
    void endWithError(String reason) {
        call.cancel(reason, null);
    }
}
