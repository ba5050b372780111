package dev.grapevine.comm;

import org.jspecify.annotations.Nullable;

/** The fate of one message to one peer. A link that lives delivers all that it has written. On the loop only. */
public final class Transfer {
    private @Nullable Link link;
    private boolean isDropped;

    /** Returns the transfer of a message whose fate nobody follows, which counts as lost. */
    public static Transfer untracked() {
        Transfer transfer = new Transfer();
        transfer.dropped();
        return transfer;
    }

    void dropped() {
        isDropped = true;
    }

    void writtenBy(Link writer) {
        link = writer;
    }

    /** Whether the message still waits for its link. */
    public boolean isQueued() {
        return !isDropped && link == null;
    }

    /** Whether a queue has dropped the message, or its link has ended since it was written. */
    public boolean mayBeLost() {
        return isDropped || (link != null && link.isEnded());
    }
}
