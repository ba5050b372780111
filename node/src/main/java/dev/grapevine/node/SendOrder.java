package dev.grapevine.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Hands an application's messages to the event loop in the order of its calls, although a predicate chooses the
 * receivers of some on another thread. This class is thread-safe.
 */
public final class SendOrder {
    /** A predicate may itself wait for a later message, so it delays the others only for this time. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(5);

    private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

    private record Sent<T>(CompletableFuture<T> response) {}

    SendOrder() {}

    /** Calls {@code send}, which must not block, once its receivers are known and the earlier messages are sent. */
    public synchronized <R, T> CompletableFuture<T> add(
            CompletableFuture<R> receivers, Function<R, CompletableFuture<T>> send) {
        CompletableFuture<Sent<T>> sent =
                last.thenCompose(earlier -> receivers).thenApply(known -> new Sent<>(send.apply(known)));
        last = sent.handle((result, failure) -> true)
                .completeOnTimeout(false, LONGEST_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        return Callbacks.offLoop(sent).thenCompose(Sent::response);
    }

    /** Does the same for a message whose receivers are known. */
    public <T> CompletableFuture<T> add(Supplier<CompletableFuture<T>> send) {
        return add(CompletableFuture.completedFuture(true), known -> send.get());
    }
}
