package dev.grapevine.data;

import dev.grapevine.proto.BoundedMap;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.time.Scheduler;
import java.util.Map;

/** How many entries of each writer may travel now: so many a second, and after a pause those of ten seconds at once. */
final class WriterRateLimit {
    private static final int WRITERS = 10_000;
    private static final double SECOND = 1e9;
    private static final int BURST_SECONDS = 10;

    private final Scheduler scheduler;
    private final int perSecond;
    private final Map<PkiId, Left> left = BoundedMap.ofLastUsed(WRITERS);

    private record Left(double entries, long at) {}

    WriterRateLimit(Scheduler scheduler, int perSecond) {
        this.scheduler = scheduler;
        this.perSecond = perSecond;
    }

    /** Returns how many of some entries may travel, and counts those. */
    int take(PkiId writer, int wanted) {
        long now = scheduler.nanoTime();
        double most = (double) perSecond * BURST_SECONDS;
        Left before = left.getOrDefault(writer, new Left(most, now));
        double there = Math.min(most, before.entries + (now - before.at) / SECOND * perSecond);
        int taken = Math.min(wanted, (int) there);
        left.put(writer, new Left(there - taken, now));
        return taken;
    }
}
