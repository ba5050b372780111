package dev.grapevine.services;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a future, and does not retain its result. gRPC keeps a call's handlers until a thread has closed the call, which on a busy peer happens
 * only after all queued calls have built their responses. It is safe to use from any thread.
 */
public final class Cancellation implements Runnable {
    private volatile @Nullable CompletableFuture<?> pending;

    private Cancellation(CompletableFuture<?> pending) {
        this.pending = pending;
    }

    public static Cancellation of(CompletableFuture<?> work) {
        Cancellation cancellation = new Cancellation(work);
        CompletableFuture<?> unused = work.whenComplete((result, failure) -> cancellation.pending = null);
        return cancellation;
    }

    @Override
    public void run() {
        CompletableFuture<?> work = pending;
        if (work != null) {
            work.cancel(false);
        }
    }
}
