package dev.grapevine.proto;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Scheduler;
import java.util.Map;

/**
 * A token bucket for each peer: for requests whose responses are large, and for entries that a writer spreads. Fabric has no such limit, so a
 * small request there fetches a snapshot of everything as often as the sender likes.
 */
public final class RateLimit {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Scheduler scheduler;
    private final double perSecond;
    private final int burst;
    private final Map<PkiId, Bucket> buckets;

    private static final class Bucket {
        private double tokens;
        private long filledAt;

        Bucket(double tokens, long filledAt) {
            this.tokens = tokens;
            this.filledAt = filledAt;
        }
    }

    /**
     * @param perSecond how many requests a peer may make in the long run
     * @param burst how many it may make at once after a pause
     * @param maxPeers how many peers are remembered; the one that asked least recently is forgotten first
     */
    public RateLimit(Scheduler scheduler, double perSecond, int burst, int maxPeers) {
        this.scheduler = scheduler;
        this.perSecond = perSecond;
        this.burst = burst;
        this.buckets = BoundedMap.ofLastUsed(maxPeers);
    }

    /** For requests that are answered with all we know: one a second in the long run, 20 at once. No honest peer reaches that. */
    public static RateLimit ofSnapshots(Scheduler scheduler) {
        return new RateLimit(scheduler, 1, 20, 10_000);
    }

    /** Whether one more request of this peer is within its rate; counts it if so. */
    public boolean allows(PkiId peer) {
        return take(peer, 1) == 1;
    }

    /** Returns how many of the wanted requests or entries of a peer are within its rate, and counts those. */
    public int take(PkiId peer, int wanted) {
        long now = scheduler.nanoTime();
        Bucket bucket = buckets.computeIfAbsent(peer, unknown -> new Bucket(burst, now));
        bucket.tokens = Math.min(burst, bucket.tokens + (now - bucket.filledAt) / NANOS_PER_SECOND * perSecond);
        bucket.filledAt = now;
        int taken = Math.min(wanted, (int) bucket.tokens);
        bucket.tokens -= taken;
        return taken;
    }
}
