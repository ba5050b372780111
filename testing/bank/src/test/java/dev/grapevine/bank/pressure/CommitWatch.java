package dev.grapevine.bank.pressure;

import java.time.Duration;

/** Finds the longest time in which a peer committed nothing although a block was waiting for it. */
final class CommitWatch {
    private long height;
    private boolean waiting;
    private long since;
    private long longest;

    /**
     * Notes a sample. A sample that takes long to get counts as a pause, because the peer may have been stopped meanwhile.
     *
     * @param ordered the orderer's height when the sample began
     * @param committed the peer's height when it ended
     */
    synchronized void sample(long beganNanos, long ordered, long endedNanos, long committed) {
        if (!waiting && ordered > height) {
            waiting = true;
            since = beganNanos;
        }
        if (waiting) {
            longest = Math.max(longest, endedNanos - since);
        }
        if (committed > height) {
            height = committed;
            waiting = ordered > committed;
            since = endedNanos;
        }
    }

    synchronized Duration longestPause() {
        return Duration.ofNanos(longest);
    }
}
