package dev.grapevine.ledger.archive;

import com.google.common.base.Throwables;
import dev.grapevine.base.time.Completions;
import dev.grapevine.base.time.Pool;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The store of a peer's archive, with the threads that read it. Nothing else runs on these threads, so a slow store delays only its readers. */
public final class ArchiveAccess implements AutoCloseable {
    /** An operation that waits for the store reports this often, and so learns of its cancellation. */
    static final long REPORT_MILLIS = 250;

    private static final int SHARED_SEGMENTS = 4;
    private static final int THREADS = 4;

    /** Each call has one read at a time, and Fabric's sample limits allow 5,500 calls. */
    private static final int MAX_WAITING_READS = 8192;

    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final ObjectStore store;
    private final Executor threads;
    private final Duration deadline;

    /** Uploads and checks take long, so they do not use the readers' threads. */
    private final ExecutorService upkeep = Pool.LEDGER_ARCHIVE.threadPerTask(Pool.LEDGER_ARCHIVE.threads());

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

    /** Returns an archive that caches the indexes of a few segments, for several clients at once. */
    BlockArchive sharedArchiveOf(ChannelId channel) {
        return new BlockArchive(store, channel.name(), SHARED_SEGMENTS);
    }

    /** Runs a step on a thread of its own. A cancelled operation interrupts the step, and ends at once even if the store hangs. */
    <T> T await(Callable<T> step, Progress progress) throws IOException {
        Future<T> result = upkeep.submit(step);
        try {
            while (true) {
                try {
                    return result.get(REPORT_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    progress.report("waiting for the archive " + store.describe(""));
                }
            }
        } catch (ExecutionException e) {
            Throwable cause = Completions.cause(e);
            Throwables.throwIfUnchecked(cause);
            throw cause instanceof IOException failure ? failure : new IOException(cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for the archive was interrupted");
        } finally {
            result.cancel(true);
        }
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
        upkeep.shutdownNow();
        store.close();
    }
}
