package dev.grapevine.base.time;

import java.time.Duration;

/**
 * Estimates how long something usually takes, and from when on it is late: the smoothed mean plus some mean deviations, as TCP computes its
 * retransmission timeout (RFC 6298).
 */
public final class DelayEstimate {
    private static final int MEAN_WEIGHT = 8;
    private static final int DEVIATION_WEIGHT = 4;
    private static final int DEVIATIONS_OF_TCP = 4;

    private final int deviations;
    private final long least;
    private final long most;
    private boolean known;
    private long mean;
    private long deviation;

    /** An estimate without bounds that begins with its first measurement. */
    public DelayEstimate() {
        this.deviations = DEVIATIONS_OF_TCP;
        this.least = 0;
        this.most = Long.MAX_VALUE;
    }

    /**
     * An estimate that begins with a guess and stays within bounds, so that no lying peer can stretch it without end.
     *
     * @param deviations how far above the mean a delay is late; with fewer deviations that verdict is wrong more often
     * @param initial the delay that is late before anything has been measured
     */
    public DelayEstimate(int deviations, Duration least, Duration initial, Duration most) {
        this.deviations = deviations;
        this.least = least.toNanos();
        this.most = most.toNanos();
        this.known = true;
        this.mean = initial.toNanos() / 3;
        this.deviation = (initial.toNanos() - mean) / deviations;
    }

    /** Takes a measurement, in nanoseconds. */
    public void observe(long nanos) {
        long seen = Math.min(nanos, most);
        if (known) {
            deviation += (Math.abs(seen - mean) - deviation) / DEVIATION_WEIGHT;
            mean += (seen - mean) / MEAN_WEIGHT;
        } else {
            known = true;
            mean = seen;
            deviation = seen / 2;
        }
    }

    /** Whether there is a measurement or a guess. */
    public boolean isKnown() {
        return known;
    }

    /** The smoothed mean in nanoseconds; 0 while nothing is known. */
    public long mean() {
        return mean;
    }

    /** The delay that few measurements exceed; zero while nothing is known. */
    public Duration late() {
        return Duration.ofNanos(Math.max(least, Math.min(most, mean + deviations * deviation)));
    }
}
