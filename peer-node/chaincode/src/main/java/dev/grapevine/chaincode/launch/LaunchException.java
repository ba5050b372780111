package dev.grapevine.chaincode.launch;

import dev.grapevine.base.Printable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;

/** A chaincode could not be built or launched. The message is for clients and begins with Fabric's words; operators see only the reason. */
public final class LaunchException extends IOException {
    private static final long serialVersionUID = 1;

    private final String reason;

    /** @param context what a Go peer says in front of such a reason, without the colon; may be empty */
    public LaunchException(String context, String reason) {
        super(context.isEmpty() ? reason : context + ": " + reason);
        this.reason = reason;
    }

    /** The cause of a failed future, with the given context unless it has one. */
    public static LaunchException of(String context, Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null && (failure instanceof CompletionException || failure instanceof UncheckedIOException)) {
            return of(context, cause);
        }
        return failure instanceof LaunchException known
                ? known
                : new LaunchException(context, Printable.reason(failure));
    }

    public String reason() {
        return reason;
    }
}
