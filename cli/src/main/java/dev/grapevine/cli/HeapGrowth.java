package dev.grapevine.cli;

import dev.grapevine.base.time.Pool;
import dev.grapevine.cli.node.FreeHeap;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.function.LongSupplier;

/**
 * Requests a full collection whenever the heap has grown by half, or by 16 MiB. By itself, the serial collector fills the old generation
 * with garbage up to the heap limit first, and keeps the young generation at its initial size until then. A full collection leaves 40 to 50 % of the old
 * generation free, so the next one does not follow at once.
 */
final class HeapGrowth {
    /** A young collection may promote the weak reference instead of clearing it. */
    private static final long TIMEOUT_MILLIS = 1000;

    /** A full collection of even a small heap takes a tenth of a second, which a smaller gain is not worth. */
    private static final long LARGEST_STEP = 16L << 20;

    private final LongSupplier heapBytes;
    private final Runnable collect;

    /** The least size of the heap since the last requested collection. */
    private long lastBytes;

    HeapGrowth(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.lastBytes = heapBytes.getAsLong();
    }

    /** Watches the heap of this process until it exits. */
    static void watch() {
        HeapGrowth growth = new HeapGrowth(Runtime.getRuntime()::totalMemory, FreeHeap::collectIfSerial);
        Pool.named("heap-growth").newThread(growth::checkAfterEachCollection).start();
    }

    /** A weak reference reports collections without JMX, whose start would delay every short command. */
    private void checkAfterEachCollection() {
        ReferenceQueue<Object> cleared = new ReferenceQueue<>();
        try {
            while (true) {
                Reference<Object> garbage = new WeakReference<>(new Object(), cleared);
                cleared.remove(TIMEOUT_MILLIS);
                garbage.clear();
                check();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void check() {
        long bytes = heapBytes.getAsLong();
        if (bytes - lastBytes >= Math.min(lastBytes / 2, LARGEST_STEP)) {
            collect.run();
            lastBytes = heapBytes.getAsLong();
        } else {
            lastBytes = Math.min(lastBytes, bytes);
        }
    }
}
