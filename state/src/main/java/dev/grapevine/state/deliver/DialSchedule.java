package dev.grapevine.state.deliver;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Computes when a deliver client dials again, from its consecutive failures. It has no clock and no timer. The backoff is Fabric's, with full jitter
 * added. A working stream resets it, and a sign of life shortens it to a {@link #ROUND}.
 */
final class DialSchedule {
    /** While no other peer supplies blocks, every orderer is dialled once in this time. */
    static final Duration ROUND = Duration.ofMillis(1500);

    /** The longest wait otherwise, and while all orderers run but do not serve this peer. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /** Orderers that run and are unavailable for longer than this are not holding an election, so frequent dials would only load them. */
    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(30);

    /** They may also have lost their quorum for a while, so the wait is only this fraction of the further time. */
    private static final int PARTS_OF_OUTAGE = 5;

    private static final double GROWTH = 1.2;

    /**
     * How long every response must be a refusal before that is reported; a channel's newest member may be refused for a moment. The time doubles
     * with each report, since others may be refused as well: peers do not learn by themselves that maintenance has begun.
     */
    private static final Backoff REFUSED = Backoff.doubling(Duration.ofSeconds(10), Duration.ofSeconds(2_560));

    private final DeliverConfig config;
    private final Backoff backoff;
    private @Nullable Long refusedSince;
    private @Nullable Long respondingSince;
    private Duration respondingFor = Duration.ZERO;
    private int refusalsReported;
    private int failures;
    private int responsesInARow;
    private long failingSince;
    private boolean urgent;
    private long dialledAt;

    /** The time of the last start, sign of life or failed stream. Only a later dial of another channel can replace an attempt. */
    private long informedAt;

    DialSchedule(DeliverConfig config) {
        this.config = config;
        this.backoff = new Backoff(
                config.get(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL),
                config.get(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD),
                GROWTH,
                1);
    }

    /** Notes whether the organisation depends on the client, and returns whether that is a change. */
    boolean setUrgent(boolean now) {
        boolean isChange = urgent != now;
        urgent = now;
        return isChange;
    }

    void informed(long now) {
        informedAt = now;
    }

    void dialled(long now) {
        dialledAt = now;
    }

    /** Returns the longest wait after a sign of life. */
    Duration restOfRound(long now) {
        return Duration.ofNanos(Math.max(0, dialledAt + ROUND.toNanos() - now));
    }

    /** Whether another channel's failed dial counts as the present attempt. The next wait must be long enough to be shortened by its age. */
    boolean isReplacedBy(FailedDials.Failed dial, int orderers) {
        Duration slack =
                ROUND.dividedBy(Math.max(3, orderers)).minus(config.get(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL));
        return dial.at() - informedAt > 0 && ageOf(dial).compareTo(slack) < 0;
    }

    Duration ageOf(FailedDials.Failed dial) {
        return Duration.ofNanos(dialledAt - dial.at());
    }

    void count(Failure failure, long now) {
        if (failures++ == 0) {
            failingSince = now;
        }
        responsesInARow = failure.isResponse() ? responsesInARow + 1 : 0;
        boolean runs = failure.isResponse() || failure.kind() == Failure.Kind.UNAVAILABLE;
        long since = runs ? Objects.requireNonNullElse(respondingSince, now) : now;
        respondingSince = runs ? since : null;
        respondingFor = Duration.ofNanos(now - since);
    }

    /** Whether several attempts have failed, and the last one has not even reached an orderer. */
    boolean isUnanswered() {
        return failures > 1 && responsesInARow == 0;
    }

    /**
     * Says how long to wait before the next attempt.
     *
     * @param age the time since the failure, which lowers the longest wait, though not to less than {@code minimalReconnectInterval}
     */
    Duration nextWait(RandomGenerator random, int orderers, Duration age) {
        int dials = Math.max(1, orderers);
        Duration ceiling = urgent && responsesInARow < dials ? urgentWait(dials) : LONGEST_WAIT;
        Duration limit = Collections.max(List.of(ceiling.minus(age), backoff.first()));
        return Collections.min(List.of(backoff.after(failures, random), limit));
    }

    private Duration urgentWait(int dials) {
        Duration sparing = respondingFor.minus(LONGEST_ELECTION).dividedBy(PARTS_OF_OUTAGE);
        return Duration.ofNanos(Math.clamp(sparing.toNanos(), ROUND.toNanos() / dials, LONGEST_WAIT.toNanos()));
    }

    /** Failures since the last success. */
    int failures() {
        return failures;
    }

    /** Whether the failures or the refusals have lasted long enough to be reported now. */
    boolean isDueForReport(Failure failure, long now) {
        boolean refused = failure.kind() == Failure.Kind.REFUSAL && isRefusedForLong(now);
        return isExhausted(now) || refused;
    }

    /** Whether the failures have lasted longer than the total threshold. If so, the time counts anew. */
    private boolean isExhausted(long now) {
        if (Duration.ofNanos(now - failingSince).compareTo(config.get(DeliveryKeys.RECONNECT_TOTAL_TIME_THRESHOLD))
                <= 0) {
            return false;
        }
        failingSince = now;
        return true;
    }

    /** Notes a refusal, and returns whether the refusals are due to be reported. */
    private boolean isRefusedForLong(long now) {
        if (refusedSince == null) {
            refusedSince = now;
        }
        boolean isLong =
                now - refusedSince >= REFUSED.after(refusalsReported + 1).toNanos();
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
        respondingSince = null;
        responsesInARow = 0;
    }
}
