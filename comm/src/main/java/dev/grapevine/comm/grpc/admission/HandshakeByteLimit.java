package dev.grapevine.comm.grpc.admission;

import io.grpc.ClientStreamTracer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the bytes that a peer we have dialled may send before it has proven its identity. gRPC collects a whole message before anybody
 * sees it; here the
 * bytes are counted as they come in, on Netty's threads.
 */
public final class HandshakeByteLimit extends ClientStreamTracer {
    private final long limit;
    private final Runnable exceeded;
    private volatile @Nullable LongConsumer lifted;
    private long spent;

    /** @param exceeded run once more than so many bytes have come */
    public HandshakeByteLimit(long limit, Runnable exceeded) {
        this.limit = limit;
        this.exceeded = exceeded;
    }

    /** The peer has proven its identity. The observer is told of all further bytes. */
    public void lift(LongConsumer observer) {
        lifted = observer;
    }

    @Override
    public void inboundWireSize(long bytes) {
        LongConsumer observer = lifted;
        if (observer != null) {
            observer.accept(bytes);
        } else {
            spent += bytes;
            if (spent > limit) {
                lifted = more -> {};
                exceeded.run();
            }
        }
    }
}
