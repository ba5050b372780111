package dev.grapevine.devnet.contract;

import com.google.common.collect.EvictingQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Holds a contract's proposals during a reload. It is thread-safe.
 *
 * <p>Calls to the contract from other contracts do not wait.
 */
final class ReloadGate {
    private static final int REMEMBERED = 1_000;
    private static final CompletableFuture<Void> OPEN = CompletableFuture.completedFuture(null);

    private final Queue<Integer> admitted = EvictingQueue.create(REMEMBERED);
    private CompletableFuture<Void> opened = OPEN;

    /**
     * Completes when a proposal may run. A transaction that one organisation has already run passes at once, so that all
     * its endorsements come from the same code.
     */
    synchronized CompletableFuture<Void> admit(String transactionId) {
        // An ID is not validated yet and may be of any length, so only its hash code is stored.
        if (opened.isDone()) {
            admitted.add(transactionId.hashCode());
            return OPEN;
        }
        return admitted.contains(transactionId.hashCode())
                ? OPEN
                : opened.thenCompose(released -> admit(transactionId));
    }

    /** Holds further proposals, and returns the task that releases them. */
    synchronized Runnable hold() {
        CompletableFuture<Void> next = new CompletableFuture<>();
        opened = next;
        return () -> next.complete(null);
    }
}
