package dev.grapevine.node;

import dev.grapevine.proto.api.OperationRefusedException;

/** A call has reached a node that has not started, or has stopped. */
public final class NotRunningException extends OperationRefusedException {
    private static final long serialVersionUID = 1;

    NotRunningException() {
        super("this peer is not running; call start() and wait for it to complete");
    }
}
