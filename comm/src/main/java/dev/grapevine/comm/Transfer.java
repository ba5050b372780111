package dev.grapevine.comm;

/** The fate of one message to one peer. A link that lives delivers all that it has written. On the loop only. */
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
