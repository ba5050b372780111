package dev.grapevine.state.deliver;

import dev.grapevine.proto.time.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Counts the deliver client's consecutive failures and their duration. The backoff is Fabric's, with full jitter added. */
final class FailureStreak {
    private static final double GROWTH = 1.2;

    /**
     * How long every response must be a refusal before that is reported; a channel's newest member may be refused for a moment. The time doubles
     * with each report, since others may be refused as well: peers do not learn by themselves that maintenance has begun.
     */
    private static final Duration REFUSED = Duration.ofSeconds(10);

    private static final int MOST_DOUBLINGS = 8;

    private final DeliverConfig config;
    private final Backoff backoff;
    private @Nullable Long refusedSince;
    private int refusalsReported;
    private int failures;
    private int responsesInARow;
    private long failingSince;

    FailureStreak(DeliverConfig config) {
        this.config = config;
        this.backoff = new Backoff(config.minimalReconnectInterval(), config.reconnectBackoffThreshold(), GROWTH, 1);
    }

    void count(Failure failure, long now) {
        if (failures++ == 0) {
            failingSince = now;
        }
        responsesInARow = failure.isResponse() ? responsesInARow + 1 : 0;
    }

    /** The number of the latest failures that came from running orderers. */
    int responsesInARow() {
        return responsesInARow;
    }

    /**
     * Says how long to wait before the next attempt.
     *
     * @param ceiling limits the wait, though not to less than {@code minimalReconnectInterval}
     */
    Duration nextWait(RandomGenerator random, Duration ceiling) {
        Duration limit = Collections.max(List.of(ceiling, backoff.first()));
        return Collections.min(List.of(backoff.after(failures, random), limit));
    }

    /** Failures since the last success. */
    int failures() {
        return failures;
    }

    /** Whether the failures have lasted longer than the total threshold. If so, the time counts anew. */
    boolean isExhausted(long now) {
        if (Duration.ofNanos(now - failingSince).compareTo(config.reconnectTotalTimeThreshold()) <= 0) {
            return false;
        }
        failingSince = now;
        return true;
    }

    /** Notes a refusal, and returns whether the refusals are due to be reported. */
    boolean isRefusedForLong(long now) {
        if (refusedSince == null) {
            refusedSince = now;
        }
        boolean isLong = now - refusedSince >= REFUSED.toNanos() << Math.min(refusalsReported, MOST_DOUBLINGS);
        if (isLong) {
            refusedSince = now;
            refusalsReported++;
        }
        return isLong;
    }

    void succeeded() {
        reset();
        refusalsReported = 0;
    }

    /** The waits start afresh (Fabric v2.5 never resets the total, so that short troubles of a year add up). */
    void reset() {
        failures = 0;
        refusedSince = null;
        responsesInARow = 0;
    }
}
