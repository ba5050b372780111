package dev.grapevine.node;

import dev.grapevine.proto.MemoryBudget;
import dev.grapevine.proto.large.HeapNeed;
import dev.grapevine.proto.large.LargeArrays;
import java.util.concurrent.atomic.AtomicInteger;

/** The memory of a process for what its nodes hold for others, divided equally among them. Safe from any thread. */
final class ProcessMemory implements MemoryBudget {
    /** There are four kinds of things, and each is there in up to two forms; half of the heap is for the rest. */
    private static final int SHARE_OF_HEAP = 16;

    /** A thread that serves a block below {@link LargeArrays#LARGE} holds a few copies of it, and no budget is charged for those. */
    private static final long HEAP_PER_THREAD = 8L * LargeArrays.LARGE;

    private static final int MIN_SERVICE_THREADS = 8;
    private static final int MAX_SERVICE_THREADS = 64;

    private final long ofEachKind;
    private final int serviceThreads;
    private final long largestBlock;
    private final AtomicInteger nodes = new AtomicInteger();

    /** @param heap its limit, in bytes */
    ProcessMemory(long heap) {
        this.ofEachKind = heap / SHARE_OF_HEAP;
        this.serviceThreads =
                (int) Math.max(MIN_SERVICE_THREADS, Math.min(MAX_SERVICE_THREADS, heap / HEAP_PER_THREAD));
        this.largestBlock = HeapNeed.largestBlock(heap);
    }

    /** Returns how many threads may serve clients at once. */
    int serviceThreads() {
        return serviceThreads;
    }

    /** There is one more node, until {@link #release}. */
    void claim() {
        nodes.incrementAndGet();
    }

    void release() {
        nodes.decrementAndGet();
    }

    @Override
    public long ofEachKind() {
        return Math.min(AMPLE.ofEachKind(), ofEachKind / Math.max(1, nodes.get()));
    }

    @Override
    public long largestBlock() {
        return largestBlock;
    }

    @Override
    public boolean isShort() {
        return LargeArrays.ofProcess().isShort();
    }
}
