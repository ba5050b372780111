package dev.grapevine.base.time;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Unwraps the failures of futures. */
public final class Completions {
    private Completions() {}

    /** Returns the exception with which a future has failed, without the wrapper that a dependent stage or a wait adds. */
    public static Throwable cause(Throwable failure) {
        boolean isWrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
        return isWrapper && failure.getCause() != null ? failure.getCause() : failure;
    }
}
