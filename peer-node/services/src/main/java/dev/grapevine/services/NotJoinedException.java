package dev.grapevine.services;

/** A request names a channel that this peer has not joined. */
public final class NotJoinedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public NotJoinedException(String channel) {
        super("this node is not in channel '" + channel + "'");
    }
}
