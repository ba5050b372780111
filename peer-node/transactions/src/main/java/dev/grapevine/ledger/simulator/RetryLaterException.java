package dev.grapevine.ledger.simulator;

import java.util.concurrent.CompletableFuture;

/**
 * A read cannot be answered yet, for example because its private value is still being pulled. No thread waits for that: the caller repeats
 * the read once {@link #ready} has completed. The message is the refusal for a caller that cannot repeat it.
 */
public final class RetryLaterException extends EndorsementException {
    private static final long serialVersionUID = 1;

    private final transient CompletableFuture<?> ready;

    public RetryLaterException(String message, CompletableFuture<?> ready) {
        super(message);
        this.ready = ready;
    }

    /** Completes within a bounded time, possibly on a thread of the ledger, which must not be held up. */
    public CompletableFuture<?> ready() {
        return ready;
    }
}
