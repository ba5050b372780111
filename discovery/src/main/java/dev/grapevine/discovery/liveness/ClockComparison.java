package dev.grapevine.discovery.liveness;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares this node's clock with the times in its neighbours' probes and responses. On the loop only.
 *
 * <p>If there are only two peers and their clocks differ, both report {@code clock_differs}.
 */
public final class ClockComparison {
    private static final long TOLERATED_SECONDS = 60;

    /** A message that has waited in a queue looks like a wrong clock, so a difference counts only once a later message has confirmed it. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(2);

    /** The differences of two messages confirm each other if they are this close. */
    private static final long JITTER_SECONDS = 2;

    private static final Duration MEMORY = Duration.ofMinutes(1);
    private static final int MOST_PEERS = 64;

    private final Scheduler scheduler;
    private final Map<PkiId, Sample> samples = BoundedMap.ofLastPut(MOST_PEERS);

    /**
     * @param confirmed the seconds by which this node's clock is ahead
     * @param candidate the difference in all messages from {@code since} to {@code last}
     */
    private record Sample(long confirmed, long candidate, long since, long last) {}

    public ClockComparison(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Adds the present time to a probe or a response. */
    public Extension stamp(Extension message) {
        int now = (int) scheduler.wallTime().getEpochSecond();
        return switch (message.getContentCase()) {
            case PROBE ->
                message.toBuilder()
                        .setProbe(message.getProbe().toBuilder().setTime(now))
                        .build();
            case PROBE_ANSWER ->
                message.toBuilder()
                        .setProbeAnswer(message.getProbeAnswer().toBuilder().setTime(now))
                        .build();
            default -> message;
        };
    }

    public void receive(Extension message, PkiId sender) {
        int time = message.hasProbe()
                ? message.getProbe().getTime()
                : message.getProbeAnswer().getTime();
        if (time == 0) {
            return;
        }
        long ahead = scheduler.wallTime().getEpochSecond() - Integer.toUnsignedLong(time);
        long now = scheduler.nanoTime();
        Sample before = samples.getOrDefault(sender, new Sample(0, ahead, now, now));
        if (Math.abs(ahead - before.candidate()) > JITTER_SECONDS) {
            samples.put(sender, new Sample(before.confirmed(), ahead, now, now));
        } else {
            long confirmed = now - before.since() >= CONFIRMATION.toNanos() ? ahead : before.confirmed();
            samples.put(sender, new Sample(confirmed, before.candidate(), before.since(), now));
        }
    }

    /** Returns the finding if over half of the compared clocks differ in the same direction. */
    public Optional<HealthFinding> finding() {
        samples.values().removeIf(sample -> scheduler.nanoTime() - sample.last() > MEMORY.toNanos());
        return finding(1, "ahead of").or(() -> finding(-1, "behind"));
    }

    private Optional<HealthFinding> finding(int sign, String direction) {
        List<Long> differences = samples.values().stream()
                .map(sample -> sign * sample.confirmed())
                .filter(seconds -> seconds > TOLERATED_SECONDS)
                .toList();
        return 2 * differences.size() > samples.size()
                ? Optional.of(Problem.CLOCK_DIFFERS.of(
                        "clock",
                        "is " + Collections.min(differences) + " s " + direction + " " + differences.size() + " of "
                                + samples.size() + " neighbours"))
                : Optional.empty();
    }
}
