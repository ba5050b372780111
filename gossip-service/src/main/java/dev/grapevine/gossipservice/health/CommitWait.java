package dev.grapevine.gossipservice.health;

import java.time.Duration;

/**
 * How long a channel's next block has been here without being committed. As in {@link ChannelProgress}, time is counted in looks, so a peer that was
 * suspended has not stalled.
 *
 * @param height the number of durable blocks at the last look
 * @param looks the looks in a row at which a block waited and the height was the same; -1 if none waited at the last look
 */
record CommitWait(long height, int looks) {
    static final CommitWait NONE = new CommitWait(0, -1);

    private static final Duration LIMIT = Duration.ofMinutes(1);

    CommitWait next(long newHeight, boolean blocksWait) {
        if (!blocksWait) {
            return NONE;
        }
        return new CommitWait(newHeight, newHeight == height ? looks + 1 : 0);
    }

    Duration duration() {
        return ChannelProgress.INTERVAL.multipliedBy(looks);
    }

    boolean isTooLong() {
        return duration().compareTo(LIMIT) >= 0;
    }
}
