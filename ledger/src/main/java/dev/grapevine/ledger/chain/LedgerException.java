package dev.grapevine.ledger.chain;

import org.jspecify.annotations.Nullable;

/**
 * The disk has failed, or a ledger's files are damaged. The message names the remedy, without which the channel cannot go on.
 */
public final class LedgerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LedgerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
