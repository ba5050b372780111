package dev.grapevine.comm;

/**
 * The fate of one message to one peer, as far as the sender can see it. A receiver that lacks the memory discards a message and keeps the link, so
 * only a response proves an arrival. On the loop only.
 */
public interface Transfer {
    /** The transfer of a message whose fate nobody follows, and which is taken to arrive. */
    Transfer UNTRACKED = () -> false;

    /** Whether a queue has dropped the message, or its link has ended since it was written. */
    boolean mayBeLost();

    /** Whether the message still waits for its link. */
    default boolean isQueued() {
        return false;
    }
}
