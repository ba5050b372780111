package dev.grapevine.node.health;

import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Notices a thread pool that has a backlog and finishes no task. A pool that is merely slow is healthy. Safe from any thread. */
public final class PoolWatch {
    /** How often {@link #sample} should be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /**
     * The state of a pool at one moment.
     *
     * @param finished the number of tasks that have ended so far
     * @param hasBacklog whether a task waits for a thread, or the next one would
     */
    public record Load(String pool, long finished, boolean hasBacklog) {}

    private record Unchanged(Load load, long sinceNanos) {}

    private final Scheduler clock;
    private final Supplier<List<Load>> pools;
    private final Map<String, Unchanged> seen = new HashMap<>();

    public PoolWatch(Scheduler clock, Supplier<List<Load>> pools) {
        this.clock = clock;
        this.pools = pools;
    }

    /** Notes which pools have made progress since the last call. */
    public synchronized void sample() {
        for (Load load : pools.get()) {
            seen.merge(
                    load.pool(),
                    new Unchanged(load, clock.nanoTime()),
                    (last, now) -> last.load().equals(load) ? last : now);
        }
    }

    /** The pools that have had a backlog and no progress for at least so long. */
    public synchronized List<FailedCheck> stalledFor(Duration limit) {
        sample();
        long now = clock.nanoTime();
        return seen.values().stream()
                .filter(pool -> pool.load().hasBacklog() && now - pool.sinceNanos() >= limit.toNanos())
                .map(
                        pool -> new FailedCheck(
                                pool.load().pool() + " threads",
                                "have finished no task for "
                                        + Duration.ofNanos(now - pool.sinceNanos())
                                                .toSeconds() + " seconds",
                                "Check whether the disk responds. If it does, take a thread dump with jstack, restart this peer and report the bug."))
                .toList();
    }
}
