package dev.grapevine.comm;

import org.jspecify.annotations.Nullable;

/** Our side of reaching one peer: the attempt that is under way, or the memory that the last ones failed. */
final class Dial {
    private final RemotePeer peer;
    private final OutboundQueue waiting;
    private @Nullable Object attempt;
    private long overdue;
    private int failures;
    private int quickEnds;
    private long quietUntil;

    Dial(RemotePeer peer, OutboundQueue waiting) {
        this.peer = peer;
        this.waiting = waiting;
    }

    RemotePeer peer() {
        return peer;
    }

    /** The messages to be sent once there is a link. */
    OutboundQueue waiting() {
        return waiting;
    }

    /**
     * Begins an attempt and gives the token by which its outcome is recognised.
     *
     * @param end when it must have ended, whatever became of it
     */
    Object begin(long end) {
        attempt = new Object();
        overdue = end;
        return attempt;
    }

    boolean isRunning() {
        return attempt != null;
    }

    boolean isOverdue(long now) {
        return isRunning() && now - overdue > 0;
    }

    /** Whether an outcome belongs to the attempt that is under way, and not to one that was called off. */
    @SuppressWarnings("ReferenceEquality")
    boolean isCurrent(Object token) {
        return attempt == token;
    }

    void end() {
        attempt = null;
    }

    void fail(long quietUntilNanos) {
        attempt = null;
        quietUntil = quietUntilNanos;
    }

    int countFailure() {
        return ++failures;
    }

    int countQuickEnd() {
        return ++quickEnds;
    }

    boolean isQuiet(long now) {
        return failures > 0 && now - quietUntil < 0;
    }

    void forgive() {
        failures = 0;
    }
}
