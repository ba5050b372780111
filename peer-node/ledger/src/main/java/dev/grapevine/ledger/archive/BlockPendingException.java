package dev.grapevine.ledger.archive;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A {@link BlockReader} is fetching a block from the archive, or awaits its validation. Its caller repeats the read once that has ended, so no thread waits. */
public final class BlockPendingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient CompletableFuture<?> end;

    BlockPendingException(CompletableFuture<?> fetch) {
        super("the block is being fetched from the archive, or validated", null, false, false);
        this.end = fetch.handle((blocks, failure) -> true);
    }

    /** Runs a short task when the fetch has succeeded or failed. */
    public void whenOver(Runnable task) {
        CompletableFuture<?> unused = end.thenRun(task);
    }

    /** As {@link #awaiting}, but the first attempt runs on the executor too. */
    public static <T> CompletableFuture<T> awaitingOn(Executor executor, Supplier<T> read) {
        return CompletableFuture.completedFuture(read).thenComposeAsync(same -> awaiting(same, executor), executor);
    }

    /** Runs a read on this thread, and again on an executor for as long as it ends with this exception. */
    public static <T> CompletableFuture<T> awaiting(Supplier<T> read, Executor executor) {
        try {
            return CompletableFuture.completedFuture(read.get());
        } catch (BlockPendingException pending) {
            return pending.end.thenComposeAsync(over -> awaiting(read, executor), executor);
        }
    }
}
