package dev.grapevine.gossipservice.health;

import dev.grapevine.state.lag.Heights;
import java.time.Duration;

/**
 * How a channel keeps up with the others of its network. Time is counted in looks at regular intervals, so that a peer which was
 * suspended for a while has not stood still.
 *
 * <p>For the finding {@code stalled}, a later block is known to exist if over a third of the other peers are ahead, a
 * later block is buffered, or an orderer has sent a later header.
 *
 * @param height blocks that are durable here, unsigned
 * @param known blocks that exist, as far as we believe it, unsigned
 * @param still looks in a row at which there were more than we have, and none had been added
 * @param goal what was known at an earlier look and has not been reached since
 * @param distance blocks that were missing then
 * @param pursued looks since then
 */
public record ChannelProgress(long height, long known, int still, long goal, long distance, int pursued) {
    /** Between two looks. */
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final int LOOKS_A_MINUTE = (int) Duration.ofMinutes(1).dividedBy(INTERVAL);

    /** Before the first look. */
    static final ChannelProgress NONE = new ChannelProgress(0, 0, 0, 0, 0, 0);

    /** After another look. */
    ChannelProgress next(Heights heights) {
        return next(heights.durable(), heights.known());
    }

    ChannelProgress next(long newHeight, long newKnown) {
        boolean behind = Long.compareUnsigned(newKnown, newHeight) > 0;
        if (!behind) {
            return new ChannelProgress(newHeight, newHeight, 0, newHeight, 0, 0);
        }
        int stillNow = newHeight == height ? still + 1 : 0;
        return Long.compareUnsigned(newHeight, goal) >= 0
                ? new ChannelProgress(newHeight, newKnown, stillNow, newKnown, newKnown - newHeight, 0)
                : new ChannelProgress(newHeight, newKnown, stillNow, goal, distance, pursued + 1);
    }

    /** Whether others have had more than this peer for a minute, and it has added nothing. */
    boolean standsStill() {
        return still >= LOOKS_A_MINUTE;
    }

    long minutesStill() {
        return INTERVAL.multipliedBy(still).toMinutes();
    }

    /** Whether blocks are added, but for ten minutes not as fast as there are new ones. */
    boolean fallsBehind() {
        return pursued >= 10 * LOOKS_A_MINUTE && Long.compareUnsigned(known - height, distance) >= 0;
    }
}
