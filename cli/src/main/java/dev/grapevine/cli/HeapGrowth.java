package dev.grapevine.cli;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import dev.grapevine.base.time.Pool;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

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

    /** With Java's 70 %, a full collection would not give the last step back, and the steps would add up. */
    private static final int MOST_FREE_PERCENT = 50;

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
        HeapGrowth growth = new HeapGrowth(Runtime.getRuntime()::totalMemory, HeapGrowth::collectIfSerial);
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

    static void collectIfSerial() {
        if (ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"))) {
            limitFreeSpace();
            System.gc();
        }
    }

    /** An option on the command line would also reach the other collectors, and could contradict the operator's. */
    private static void limitFreeSpace() {
        HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio")
                .allMatch(name -> vm.getVMOption(name).getOrigin() == VMOption.Origin.DEFAULT)) {
            vm.setVMOption("MaxHeapFreeRatio", String.valueOf(MOST_FREE_PERCENT));
        }
    }
}
