package dev.grapevine.ledger.simulator;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A peer does not do what a transaction asks for. The message is Fabric's: it reaches the chaincode or the client, and some of them look for
 * words in it.
 */
public class EndorsementException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Without a stack trace, since a chaincode may cause as many as it likes. */
    public EndorsementException(String message) {
        super(message, null, false, false);
    }

    /** The text for the chaincode or the client. */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** The message of a failed future's cause. */
    public static String text(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return String.valueOf(cause == null ? "no reason is known" : cause.getMessage());
    }
}
