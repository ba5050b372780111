package dev.grapevine.peer.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.FrameMarshaller;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Asks an ordering node that is silent whether it is there. A process that was stopped, or a host behind a broken route, keeps
 * its connection for minutes; one that lives answers any call at once, and be it that it does not know the method. Pings of HTTP/2
 * cannot do this: a Fabric orderer ends a connection that sends one more often than every minute.
 */
final class SignsOfLife extends ClientStreamTracer.Factory {
    private static final MethodDescriptor<ByteString, ByteString> HEALTH =
            MethodDescriptor.<ByteString, ByteString>newBuilder(FrameMarshaller.INSTANCE, FrameMarshaller.INSTANCE)
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("grpc.health.v1.Health/Check")
                    .build();

    private final ManagedChannel channel;
    private final Scheduler loop;
    private final Duration patience;
    private final Runnable onSilence;
    private final Alarm next;
    private volatile long heardAt;

    /**
     * @param patience how long the stream may be silent before the node is asked, and how long the answer may take
     * @param onSilence told on the loop that no answer came
     */
    SignsOfLife(ManagedChannel channel, Scheduler loop, Duration patience, Runnable onSilence) {
        this.channel = channel;
        this.loop = loop;
        this.patience = patience;
        this.onSilence = onSilence;
        this.next = new Alarm(loop);
    }

    /** Begins to watch, on a connection that stands. */
    void start() {
        heardAt = loop.nanoTime();
        next.set(patience, this::look);
    }

    void stop() {
        next.cancel();
    }

    private void look() {
        long left = patience.toNanos() - (loop.nanoTime() - heardAt);
        if (left > 0) {
            next.set(Duration.ofNanos(left), this::look);
        } else {
            ask();
        }
    }

    private void ask() {
        long askedAt = loop.nanoTime();
        next.set(patience, () -> {
            if (heardAt - askedAt >= 0) {
                look();
            } else {
                onSilence.run();
            }
        });
        ClientCall<ByteString, ByteString> question = channel.newCall(
                HEALTH, CallOptions.DEFAULT.withDeadlineAfter(patience.toNanos(), TimeUnit.NANOSECONDS));
        question.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.getCode() != Status.Code.DEADLINE_EXCEEDED) {
                            heardAt = loop.nanoTime();
                        }
                    }
                },
                new Metadata());
        question.request(1);
        question.sendMessage(ByteString.EMPTY);
        question.halfClose();
    }

    /** The bytes of the watched stream are signs of life as they arrive: a large block may take long. */
    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundWireSize(long bytes) {
                heardAt = loop.nanoTime();
            }
        };
    }
}
