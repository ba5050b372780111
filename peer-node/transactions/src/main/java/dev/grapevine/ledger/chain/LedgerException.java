package dev.grapevine.ledger.chain;

import dev.grapevine.proto.api.PublicApi;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The disk has failed, or a ledger's files are damaged. The message names the remedy that the channel needs. */
@PublicApi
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

    /** Describes the damage without the remedy. The result is empty for another cause, such as a full disk. */
    public Optional<String> damage() {
        return Optional.ofNullable(damage);
    }
}
