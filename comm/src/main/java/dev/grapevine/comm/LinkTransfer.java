package dev.grapevine.comm;

import org.jspecify.annotations.Nullable;

/** Follows a message through its queue to the link that writes it. */
final class LinkTransfer implements Transfer {
    private @Nullable Link link;
    private boolean isDropped;

    void dropped() {
        isDropped = true;
    }

    void writtenBy(Link writer) {
        link = writer;
    }

    @Override
    public boolean isQueued() {
        return !isDropped && link == null;
    }

    @Override
    public boolean mayBeLost() {
        return isDropped || (link != null && link.isEnded());
    }
}
