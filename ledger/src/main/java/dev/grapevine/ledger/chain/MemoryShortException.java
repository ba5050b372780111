package dev.grapevine.ledger.chain;

/** A large block cannot be read at the moment, because other large blocks occupy the memory. A later attempt may succeed. */
public final class MemoryShortException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public MemoryShortException(String message) {
        super(message);
    }
}
