package dev.grapevine.gossip;

import dev.grapevine.comm.ReceivedMessage;

/** One hold on a link for many pieces of work: the link goes on when the last is done. */
public final class CountedHold {
    private final Runnable release;
    private int open = 1;

    private CountedHold(Runnable release) {
        this.release = release;
    }

    /** Holds the link of a message; the caller itself is the first to {@link #release}. */
    public static CountedHold on(ReceivedMessage received) {
        return new CountedHold(received.hold());
    }

    /** One more piece of work. */
    public void add() {
        open++;
    }

    /** One piece of work is done. */
    public void release() {
        if (--open == 0) {
            release.run();
        }
    }
}
