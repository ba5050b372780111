package dev.grapevine.ledger.archive;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.time.Pool;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The store of a peer's archive, with the threads that read it. Nothing else runs on these threads, so a slow store delays only its readers. */
public final class ArchiveAccess implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int MAX_WAITING_READS = 1024;
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final ObjectStore store;
    private final Executor threads;
    private final Duration deadline;

    /** @param deadline the time within which a read must have ended, including its wait for a thread */
    public ArchiveAccess(ObjectStore store, Executor threads, Duration deadline) {
        this.store = store;
        this.threads = threads;
        this.deadline = deadline;
    }

    /** Reads on threads of its own. */
    public static ArchiveAccess of(ObjectStore store) {
        Pool pool = Pool.LEDGER_ARCHIVE;
        return new ArchiveAccess(
                store, pool.fixed(THREADS, new ArrayBlockingQueue<>(MAX_WAITING_READS), pool.threads()), DEADLINE);
    }

    /** Reads on the caller's thread, for a ledger that commits nothing meanwhile. */
    public static ArchiveAccess blocking(ObjectStore store) {
        return new ArchiveAccess(store, Runnable::run, DEADLINE);
    }

    public BlockArchive archiveOf(ChannelId channel) {
        return new BlockArchive(store, channel.name());
    }

    /** Starts a read. It fails with an {@link IOException} at the deadline, or with a {@link RejectedExecutionException} if too many wait. */
    <T> CompletableFuture<T> start(Callable<T> read) {
        CompletableFuture<T> result = new CompletableFuture<>();
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            try {
                return result.complete(read.call());
            } catch (IOException | RuntimeException e) {
                return result.completeExceptionally(e);
            }
        });
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
        return result.orTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS).exceptionallyCompose(failure -> {
            if (!(failure instanceof TimeoutException)) {
                return CompletableFuture.failedFuture(failure);
            }
            task.cancel(true);
            return CompletableFuture.failedFuture(
                    new IOException(store.describe("") + " has not responded within " + deadline.toSeconds() + " s"));
        });
    }

    @Override
    public void close() {
        if (threads instanceof ExecutorService pool) {
            pool.shutdownNow();
        }
        store.close();
    }
}
