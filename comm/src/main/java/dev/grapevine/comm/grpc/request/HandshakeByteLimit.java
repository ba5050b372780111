package dev.grapevine.comm.grpc.request;

import io.grpc.ClientStreamTracer;

/**
 * Bounds the bytes that a peer we have dialled may send before it has proven its identity. gRPC collects a whole message before anybody
 * sees it; here the
 * bytes are counted as they come in, on Netty's threads.
 */
public final class HandshakeByteLimit extends ClientStreamTracer {
    private final long limit;
    private final Runnable exceeded;
    private volatile boolean lifted;
    private long spent;

    /** @param exceeded run once more than so many bytes have come */
    public HandshakeByteLimit(long limit, Runnable exceeded) {
        this.limit = limit;
        this.exceeded = exceeded;
    }

    /** The peer has proven its identity. */
    public void lift() {
        lifted = true;
    }

    @Override
    public void inboundWireSize(long bytes) {
        if (!lifted) {
            spent += bytes;
            if (spent > limit) {
                lifted = true;
                exceeded.run();
            }
        }
    }
}
