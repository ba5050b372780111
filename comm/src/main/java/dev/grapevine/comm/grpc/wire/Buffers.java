package dev.grapevine.comm.grpc.wire;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.PooledByteBufAllocator;

/**
 * The memory of all connections, in chunks as small as gRPC's own. Where there is none left, Netty ends the connection at hand, and then the
 * next; here the thread's {@link Thread.UncaughtExceptionHandler} learns it, too.
 */
public final class Buffers extends PooledByteBufAllocator {
    public static final Buffers ALL = new Buffers();

    /** Chunks of 2 MiB. */
    private static final int MAX_ORDER = 8;

    /** Every arena that is used keeps a chunk, so an idle process should have few: one for two processors. */
    private static final int DEFAULT_SHARE = 4;

    /** Connections hardly use buffers on the heap, and each arena would keep a chunk for those few. */
    private static final int HEAP_ARENAS = 0;

    private Buffers() {
        super(
                defaultPreferDirect(),
                HEAP_ARENAS,
                Math.max(1, defaultNumDirectArena() / DEFAULT_SHARE),
                defaultPageSize(),
                MAX_ORDER,
                defaultSmallCacheSize(),
                defaultNormalCacheSize(),
                defaultUseCacheForAllThreads());
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        try {
            return super.newHeapBuffer(initialCapacity, maxCapacity);
        } catch (OutOfMemoryError e) {
            throw reported(e);
        }
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        try {
            return super.newDirectBuffer(initialCapacity, maxCapacity);
        } catch (OutOfMemoryError e) {
            throw reported(e);
        }
    }

    /** Reports the failure to the thread's exception handler, since Netty would take it for the failure of one connection. */
    static OutOfMemoryError reported(OutOfMemoryError failure) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        return failure;
    }
}
