package dev.grapevine.channel.spread;

import com.google.common.collect.Comparators;
import dev.grapevine.comm.FrameStream;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Comparator;

/**
 * How long a peer waits on silent links for a large block. The waits follow the round trip of the probes, because a block's own time also
 * depends on its size and on the faults that it has met. For example, with a round trip of 100 ms a peer waits 300 ms for the tree, and 150 ms
 * for a promised copy to begin.
 */
record LargeBlockWait(Audience audience) {
    /** A peer waits this long at most, and also while it knows no round trip. */
    static final Duration LONGEST = Duration.ofSeconds(1);

    /** In a LAN, the peers above take longer to verify a block than to send it. */
    private static final Duration SHORTEST = Duration.ofMillis(150);

    private static final int ROUND_TRIPS = 3;

    /** The time from an announcement until the tree counts as failed. The tree may lead through the most distant member. */
    Duration forTree() {
        return audience.capable().stream()
                .flatMap(member -> audience.roundTripTo(member.pkiId()).stream())
                .max(Comparator.naturalOrder())
                .map(longest -> Comparators.min(LONGEST, Comparators.max(SHORTEST, longest.multipliedBy(ROUND_TRIPS))))
                .orElse(LONGEST);
    }

    /** The time after which our promise may reach another peer only when it has already asked elsewhere: one round trip less. */
    Duration forOwnCopy() {
        return forTree().dividedBy(ROUND_TRIPS).multipliedBy(ROUND_TRIPS - 1);
    }

    /**
     * The time from a promise or a request until the first bytes of the copy are overdue. A link reports bulk data only once in an interval, so
     * it takes that much longer to see that the request or the copy waits behind other data.
     */
    Duration forCopyOf(PkiId source) {
        Duration half = forTree().dividedBy(2);
        return audience.hasCarriedBulk(source) ? half.plus(FrameStream.PROGRESS_INTERVAL) : half;
    }
}
