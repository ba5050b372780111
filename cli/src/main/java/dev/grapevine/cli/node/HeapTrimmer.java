package dev.grapevine.cli.node;

import dev.grapevine.base.time.Pool;
import dev.grapevine.ledger.rocks.RocksTables;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Returns to the system the heap that a burst of work has left unused. The serial collector shrinks the heap only in a full collection, which a
 * peer may not need for days after it has caught up. The trimmer asks for one when the heap has grown and the collector has become nearly idle.
 * From then on the heap keeps little free space, until the collector is busy again.
 *
 * <p>That free space is 15 %. If the heap keeps growing back, the trimmer waits longer each time, up to an hour.
 */
final class HeapTrimmer {
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    /** The collector is nearly idle if it takes less than 1 % of an interval. */
    private static final long CALM_MILLIS = INTERVAL.toMillis() / 100;

    /** A smaller gain is not worth the pause. */
    private static final long LEAST_GROWTH = 16 << 20;

    /** If the load needs the memory again and again, the wait between two collections doubles up to about an hour. */
    private static final int MOST_INTERVALS = 180;

    private final LongSupplier heapBytes;
    private final LongSupplier collectorMillis;
    private final Runnable shrink;
    private final Runnable allowGrowth;
    private long trimmedBytes;
    private long millisBefore;
    private int backoff;
    private int intervalsSinceTrim;

    HeapTrimmer(LongSupplier heapBytes, LongSupplier collectorMillis, Runnable shrink, Runnable allowGrowth) {
        this.heapBytes = heapBytes;
        this.collectorMillis = collectorMillis;
        this.shrink = shrink;
        this.allowGrowth = allowGrowth;
        this.trimmedBytes = heapBytes.getAsLong();
    }

    /** Trims the heap of this process until it exits. */
    static void start() {
        HeapTrimmer trimmer = new HeapTrimmer(
                Runtime.getRuntime()::totalMemory,
                () -> ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum(),
                HeapTrimmer::shrink,
                FreeHeap::allowGrowth);
        Future<?> unused = Executors.newSingleThreadScheduledExecutor(Pool.named("heap-trimmer"))
                .scheduleWithFixedDelay(trimmer::check, INTERVAL.toSeconds(), INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Collects, and leaves only the minimum of free space. */
    static void shrink() {
        // The burst has filled the memtables too, and nothing else would empty them in an idle peer.
        RocksTables.flushAll();
        FreeHeap.shrink();
    }

    /** Runs once in each interval. */
    void check() {
        boolean calm = collectorMillis.getAsLong() - millisBefore < CALM_MILLIS;
        intervalsSinceTrim++;
        if (!calm) {
            allowGrowth.run();
        } else if (intervalsSinceTrim > backoff && heapBytes.getAsLong() - trimmedBytes >= LEAST_GROWTH) {
            shrink.run();
            trimmedBytes = heapBytes.getAsLong();
            backoff = intervalsSinceTrim > 2 * MOST_INTERVALS ? 1 : Math.min(2 * backoff + 1, MOST_INTERVALS);
            intervalsSinceTrim = 0;
        }
        millisBefore = collectorMillis.getAsLong();
    }
}
