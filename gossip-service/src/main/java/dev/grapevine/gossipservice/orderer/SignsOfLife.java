package dev.grapevine.gossipservice.orderer;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.HealthCheck;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.time.Duration;

/**
 * Sends a {@link HealthCheck} to an orderer whose stream is silent. A stopped process, or a host behind a broken route, would otherwise keep
 * its connection until the next keepalive ping.
 */
final class SignsOfLife extends ClientStreamTracer.Factory {

    /** TCP resumes within this time after a lost packet. */
    private static final Duration STALL = Duration.ofSeconds(2);

    private final ManagedChannel channel;
    private final String service;
    private final Scheduler loop;
    private final Duration patience;
    private final Runnable onSilence;
    private final Alarm next;
    private volatile long heardAt;
    private volatile long bytesAt;
    private volatile int begunMessages;

    /**
     * @param service the gRPC service of the stream
     * @param patience how long the stream may be silent before the node is asked, and how long the answer may take
     * @param onSilence told on the loop that no answer came
     */
    SignsOfLife(ManagedChannel channel, String service, Scheduler loop, Duration patience, Runnable onSilence) {
        this.channel = channel;
        this.service = service;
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

    /** The number of messages whose first bytes have arrived. */
    int begunMessages() {
        return begunMessages;
    }

    boolean hasJustHeardBytes() {
        return loop.nanoTime() - bytesAt < STALL.toNanos();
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
        HealthCheck.sendUnlogged(channel, service, patience, status -> {
            if (HealthCheck.isResponse(status)) {
                heardAt = loop.nanoTime();
            }
        });
    }

    /** The bytes of the watched stream are signs of life as they arrive: a large block may take long. */
    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundMessage(int index) {
                begunMessages = index + 1;
            }

            @Override
            public void inboundWireSize(long bytes) {
                bytesAt = loop.nanoTime();
                heardAt = bytesAt;
            }
        };
    }
}
