package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.FrameStream;
import dev.grapevine.comm.StreamEnd;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The common part of both sides' streams: the way from gRPC's threads to the loop, and the certificates. Sub-classes say
 * how gRPC's two kinds of call are told things. Fields belong to the loop.
 */
abstract class GrpcStream implements FrameStream {
    private final Scheduler scheduler;
    private final ByteString localTlsHash;
    private final ReadAhead ahead = new ReadAhead(() -> read(1));
    private ByteString remoteTlsHash = ByteString.EMPTY;
    private String remoteAddress = "unknown";
    private @Nullable Listener listener;
    private @Nullable StreamEnd endedByPeer;
    private boolean over;

    GrpcStream(Scheduler scheduler, ByteString localTlsHash) {
        this.scheduler = scheduler;
        this.localTlsHash = localTlsHash;
    }

    /** Takes the identity of the other end, once gRPC knows it. */
    final void identify(ByteString tlsHash, @Nullable SocketAddress address) {
        remoteTlsHash = tlsHash;
        if (address != null) {
            String text = address.toString();
            remoteAddress = text.substring(text.indexOf('/') + 1);
        }
    }

    final Scheduler scheduler() {
        return scheduler;
    }

    /** gRPC has brought a frame; on its thread. */
    final void arrived(ByteString frame) {
        if (FrameMarshaller.isDropped(frame)) {
            // Gossip may lose any message, and a missing block is requested again.
            read(1);
            return;
        }
        ahead.arrived(frame.size());
        scheduler.execute(() -> {
            ahead.add(frame);
            deliver();
        });
    }

    private void deliver() {
        for (ByteString frame = ahead.poll(); frame != null; frame = ahead.poll()) {
            deliver(frame);
        }
    }

    private void deliver(ByteString frame) {
        if (!over && listener != null) {
            arriving();
            listener.onFrame(frame);
        }
    }

    /** Returns an observer of arriving bytes that reports their progress to the listener. */
    final ArrivalProgress progress() {
        return new ArrivalProgress(scheduler::nanoTime, () -> scheduler.execute(this::deliverProgress));
    }

    private void deliverProgress() {
        if (!over && listener != null) {
            listener.onProgress();
        }
    }

    final void deliverReady() {
        if (!over && listener != null) {
            listener.onReady();
        }
    }

    /** Takes the end that the other side made, after what it sent before; false if we had ended the stream. */
    final boolean deliverEnd(StreamEnd end) {
        for (ByteString frame = ahead.take(); frame != null; frame = ahead.take()) {
            deliver(frame);
        }
        if (over) {
            return false;
        }
        over = true;
        endedByPeer = end;
        released();
        if (listener != null) {
            listener.onEnd(end);
        }
        return true;
    }

    /** A frame is about to be delivered. */
    void arriving() {}

    /** The peer has proven its identity, which lifts the limits for strangers. */
    abstract void trust();

    /** Called once when the stream is over, whichever side ended it. */
    abstract void released();

    abstract boolean canSend();

    abstract void write(ByteString frame);

    abstract void read(int frames);

    abstract void endInOrder();

    abstract void endWithError(String reason);

    @Override
    public final void listen(Listener newListener) {
        listener = newListener;
        StreamEnd end = endedByPeer;
        if (end != null) {
            scheduler.execute(() -> newListener.onEnd(end));
        }
    }

    @Override
    public final boolean isReady() {
        return !over && canSend();
    }

    @Override
    public final void send(ByteString frame) {
        if (!over) {
            write(frame);
        }
    }

    @Override
    public final void request(int frames) {
        if (!over) {
            ahead.request(frames);
            if (!ahead.isEmpty()) {
                scheduler.execute(this::deliver);
            }
        }
    }

    @Override
    public final void authenticated() {
        ahead.allow();
        trust();
    }

    @Override
    public final void close() {
        if (!over) {
            over = true;
            endInOrder();
            released();
        }
    }

    @Override
    public final void abort(String reason) {
        if (!over) {
            over = true;
            endWithError(reason);
            released();
        }
    }

    @Override
    public final ByteString localTlsHash() {
        return localTlsHash;
    }

    @Override
    public final ByteString remoteTlsHash() {
        return remoteTlsHash;
    }

    @Override
    public final String remoteAddress() {
        return remoteAddress;
    }
}
