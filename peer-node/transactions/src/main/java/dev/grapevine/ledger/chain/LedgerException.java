package dev.grapevine.ledger.chain;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The disk has failed, or a ledger's files are damaged. The message names the remedy, without which the channel cannot go on.
 */
public final class LedgerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String damage;

    public LedgerException(String message, @Nullable Throwable cause) {
        this(message, null, cause);
    }

    /** Reports damaged files, unless {@code damage} is null. */
    public LedgerException(String message, @Nullable String damage, @Nullable Throwable cause) {
        super(message, cause);
        this.damage = damage;
    }

    /** The damage that was found in the ledger's files, without the remedy; empty if the failure has another cause, such as a full disk. */
    public Optional<String> damage() {
        return Optional.ofNullable(damage);
    }
}
