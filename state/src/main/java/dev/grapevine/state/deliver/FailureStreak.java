package dev.grapevine.state.deliver;

import dev.grapevine.proto.time.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Counts the deliver client's consecutive failures and the time that it has waited for them. The backoff is Fabric's, with full jitter added. */
final class FailureStreak {
    private static final double GROWTH = 1.2;

    private final DeliverConfig config;
    private final Backoff backoff;
    private int failures;
    private Duration waited = Duration.ZERO;

    FailureStreak(DeliverConfig config) {
        this.config = config;
        this.backoff = new Backoff(config.minimalReconnectInterval(), config.reconnectBackoffThreshold(), GROWTH, 1);
    }

    /** Counts a failure and says how long to wait before the next attempt. */
    Duration afterFailure(RandomGenerator random) {
        failures++;
        Duration wait = backoff.after(failures, random);
        waited = waited.plus(wait);
        return wait;
    }

    /** Failures since the last success. */
    int failures() {
        return failures;
    }

    /**
     * Whether more time than the total threshold was spent waiting since the last success; asking begins the count anew.
     */
    boolean isExhausted() {
        if (waited.compareTo(config.reconnectTotalTimeThreshold()) <= 0) {
            return false;
        }
        waited = Duration.ZERO;
        return true;
    }

    /** Everything starts afresh (Fabric v2.5 never resets the total, so that short troubles of a year add up). */
    void reset() {
        failures = 0;
        waited = Duration.ZERO;
    }
}
