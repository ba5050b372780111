package dev.grapevine.simulation;

import java.util.Arrays;
import java.util.Collection;

/**
 * The distribution of a set of observations; percentiles by nearest rank. All zero if there is none.
 *
 * @param n how many there are
 */
public record Distribution(
        int n, double min, double mean, double p50, double p90, double p95, double p99, double p999, double max) {
    private static final double NANOS_PER_MILLI = 1e6;

    public static Distribution of(double... observations) {
        if (observations.length == 0) {
            return new Distribution(0, 0, 0, 0, 0, 0, 0, 0, 0);
        }
        double[] sorted = observations.clone();
        Arrays.sort(sorted);
        return new Distribution(
                sorted.length,
                sorted[0],
                Arrays.stream(sorted).average().orElse(0),
                at(sorted, 0.5),
                at(sorted, 0.9),
                at(sorted, 0.95),
                at(sorted, 0.99),
                at(sorted, 0.999),
                at(sorted, 1));
    }

    /** Times given in nanoseconds, in milliseconds. */
    public static Distribution ofNanos(Collection<Long> times) {
        return of(times.stream().mapToDouble(time -> time / NANOS_PER_MILLI).toArray());
    }

    /** The smallest observation that this share of all does not exceed. */
    private static double at(double[] sorted, double share) {
        return sorted[Math.max(0, (int) Math.ceil(share * sorted.length) - 1)];
    }
}
