package dev.grapevine.node.health;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Notices a thread pool that has a backlog and finishes no task. A pool that is merely slow is healthy. Safe from any thread. */
public final class PoolWatch {
    /** How often {@link #sample} should be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /**
     * The state of a pool at one moment.
     *
     * @param finished the number of tasks that have ended so far
     * @param hasBacklog whether a task waits for a thread, or the next one would
     * @param isAtWork whether any of its threads computes or waits for the disk
     */
    public record Load(String pool, long finished, boolean hasBacklog, boolean isAtWork) {}

    /** Since when a pool has made no progress, and since when none of its threads has been at work either. */
    private record Stall(Load load, long sinceNanos, long parkedSinceNanos) {
        Stall followedBy(Stall now) {
            return load.finished() != now.load.finished() || !load.hasBacklog()
                    ? now
                    : new Stall(now.load, sinceNanos, now.load.isAtWork() ? now.parkedSinceNanos : parkedSinceNanos);
        }
    }

    private final Scheduler clock;
    private final Supplier<List<Load>> pools;
    private final Map<String, Stall> seen = new HashMap<>();

    public PoolWatch(Scheduler clock, Supplier<List<Load>> pools) {
        this.clock = clock;
        this.pools = pools;
    }

    /** Notes which pools have made progress since the last call. */
    public synchronized void sample() {
        long now = clock.nanoTime();
        for (Load load : pools.get()) {
            seen.merge(load.pool(), new Stall(load, now, now), Stall::followedBy);
        }
    }

    /** The pools that have had a backlog and no progress for at least so long. */
    public List<HealthFinding> stalledFor(Duration limit) {
        return failures(limit, Stall::sinceNanos);
    }

    /** The stalled pools whose threads have all waited for a lock or another thread. Long queries and a slow disk do not count. */
    public List<HealthFinding> deadlockedFor(Duration limit) {
        return failures(limit, Stall::parkedSinceNanos);
    }

    private synchronized List<HealthFinding> failures(Duration limit, ToLongFunction<Stall> since) {
        sample();
        long now = clock.nanoTime();
        return seen.values().stream()
                .filter(pool -> pool.load().hasBacklog() && now - since.applyAsLong(pool) >= limit.toNanos())
                .map(pool -> failure(pool.load(), Duration.ofNanos(now - pool.sinceNanos())))
                .toList();
    }

    private static HealthFinding failure(Load load, Duration stalled) {
        Problem problem = load.isAtWork() ? Problem.THREADS_BUSY : Problem.THREADS_BLOCKED;
        return problem.of(load.pool() + " threads", "have finished no task for " + stalled.toSeconds() + " seconds");
    }
}
