package dev.grapevine.ledger.chain;

import dev.grapevine.proto.api.PublicApi;

/**
 * This peer has no current world state of a channel: the state is being rebuilt, validation has stopped, or the ledger
 * is closed. Another peer may be able to serve the request.
 */
@PublicApi
public final class NoStateException extends ReadRefusedException {
    private static final long serialVersionUID = 1;

    public NoStateException(String message) {
        super(message);
    }
}
