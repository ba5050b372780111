package dev.grapevine.ledger.chain;

import dev.grapevine.base.large.LargeArrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A large block cannot be read at the moment, because other large blocks occupy the memory. A later attempt may succeed. */
public final class MemoryShortException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A read waits about five seconds for the memory of a large block. */
    private static final int ATTEMPTS = 50;

    public MemoryShortException(String message) {
        super(message);
    }

    /** Starts a read, and starts it again for some seconds while it fails with this exception. No thread waits meanwhile. */
    public static <T> CompletableFuture<T> retrying(Supplier<CompletableFuture<T>> read) {
        return retrying(read, ATTEMPTS);
    }

    private static <T> CompletableFuture<T> retrying(Supplier<CompletableFuture<T>> read, int attempts) {
        // The composition also turns an executor's refusal into a failure, and gives every failure a wrapper.
        return CompletableFuture.completedFuture(read)
                .thenCompose(Supplier::get)
                .exceptionallyCompose(failure -> {
                    if (attempts == 1 || !(failure.getCause() instanceof MemoryShortException)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    CompletableFuture<Boolean> pause = new CompletableFuture<>();
                    LargeArrays.retryLater(() -> pause.complete(true));
                    return pause.thenCompose(over -> retrying(read, attempts - 1));
                });
    }
}
