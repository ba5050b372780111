package dev.grapevine.channel.spread;

import dev.grapevine.base.time.DelayEstimate;
import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The context that all blocks of a channel share while they are being spread.
 *
 * @param plainPeers Fabric peers that we send one block to, as many as Fabric would; they push on by themselves
 * @param capable the ring of those that speak our extensions
 * @param plain the ring of the others
 * @param behind the peers that are too far behind to be sent new blocks
 * @param answers how long an acknowledgement, or a block that was asked for, takes to come, sending apart
 * @param drop counts what is given up, by its reason
 */
record SpreadContext(
        Scheduler scheduler,
        int plainPeers,
        Audience audience,
        CurrentRing capable,
        CurrentRing plain,
        DigestOutbox outbox,
        LaggingPeers behind,
        DelayEstimate answers,
        Consumer<String> drop) {
    /** After this time every answer is late. */
    static final Duration ALWAYS_LATE = Duration.ofSeconds(1);

    /** Before the first measurement, a delay is late when it exceeds its lower limit by this much. */
    private static final Duration FIRST_MARGIN = Duration.ofMillis(100);

    /** A new estimate of a delay between two peers, which is late so many deviations above its mean, and never below {@code least}. */
    static DelayEstimate estimate(int deviations, Duration least) {
        return new DelayEstimate(deviations, least, least.plus(FIRST_MARGIN), ALWAYS_LATE);
    }
}
