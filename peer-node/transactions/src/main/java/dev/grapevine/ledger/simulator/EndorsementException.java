package dev.grapevine.ledger.simulator;

import dev.grapevine.base.time.Completions;
import org.jspecify.annotations.Nullable;

/**
 * A peer does not do what a transaction asks for. The message is Fabric's: it reaches the chaincode or the client, and some of them look for
 * words in it.
 */
public class EndorsementException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String withoutPrivateData;

    /** Without a stack trace, since a chaincode may cause as many as it likes. */
    public EndorsementException(String message) {
        this(message, message);
    }

    /** For a message that may quote private data, which only the chaincode may see. */
    public EndorsementException(String message, String withoutPrivateData) {
        super(message, null, false, false);
        this.withoutPrivateData = withoutPrivateData;
    }

    /** Returns the text for the log, which no purge can reach. */
    public String withoutPrivateData() {
        return withoutPrivateData;
    }

    /** The text for the chaincode or the client. */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** The message of a failed future's cause. */
    public static String text(@Nullable Throwable failure) {
        return failure == null
                ? "no reason is known"
                : String.valueOf(Completions.cause(failure).getMessage());
    }
}
