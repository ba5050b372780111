package dev.grapevine.node;

/** A call has reached a node that has not started, or has stopped. */
public final class NotRunningException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    NotRunningException() {
        super("this peer is not running; call start() and wait for it to complete");
    }
}
