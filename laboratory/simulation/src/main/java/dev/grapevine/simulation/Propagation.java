package dev.grapevine.simulation;

import dev.grapevine.simulation.scenario.NetworkConditions;
import java.util.random.RandomGenerator;

/** How long a frame is under way between two nodes, bandwidth apart: the latency of their regions, and jitter. */
final class Propagation {
    private final int regions;
    private final long latency;
    private final long regionLatency;
    private final long jitter;

    Propagation(NetworkConditions conditions) {
        this.regions = conditions.regions();
        this.latency = conditions.latency().toNanos();
        this.regionLatency = conditions.regionLatency().toNanos();
        this.jitter = conditions.jitter().toNanos();
    }

    /** In nanoseconds. */
    long nanos(int from, int to, RandomGenerator random) {
        return mean(from, to) + (jitter == 0 ? 0 : (long) ((2 * random.nextDouble() - 1) * jitter));
    }

    /** The shortest it can take, in nanoseconds. */
    long least() {
        return Math.max(0, (regions == 1 ? latency : Math.min(latency, regionLatency)) - jitter);
    }

    /** Without jitter, in nanoseconds; regions lie on a ring. */
    long mean(int from, int to) {
        if (regions == 1) {
            return latency;
        }
        int across = Math.abs(from % regions - to % regions);
        int hops = Math.min(across, regions - across);
        return hops == 0 ? latency : hops * regionLatency;
    }
}
