package dev.grapevine.laboratory.bench.rig;

import java.util.stream.LongStream;

/** A sample of durations, which is not empty. */
public final class Delays {
    private static final double NANOS_PER_MILLI = 1e6;

    private final long[] sorted;

    public Delays(LongStream nanos) {
        this.sorted = nanos.sorted().toArray();
    }

    /** Returns a percentile by the nearest rank: the smallest duration that at least this share of the sample does not exceed. */
    public double percentileMillis(int percent) {
        long rank = ((long) sorted.length * percent + 99) / 100;
        return sorted[(int) rank - 1] / NANOS_PER_MILLI;
    }

    public double longestMillis() {
        return percentileMillis(100);
    }
}
