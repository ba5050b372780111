package dev.grapevine.comm;

/**
 * How a stream ended.
 *
 * @param clean in good order, because the other side said so, rather than by an error of either side or of what is between
 * @param reason the one for which the other side has {@linkplain FrameStream#abort aborted} it; empty if it has given none
 * @param detail for the log
 */
public record StreamEnd(boolean clean, String reason, String detail) {
    public static StreamEnd inOrder(String detail) {
        return new StreamEnd(true, "", detail);
    }

    public static StreamEnd broken(String detail) {
        return new StreamEnd(false, "", detail);
    }

    /** Whether the connection was lost without a word from the other side. */
    boolean isBroken() {
        return !clean && reason.isEmpty();
    }

    public static StreamEnd aborted(String reason) {
        return new StreamEnd(false, reason, "aborted by the peer: " + reason);
    }
}
