package dev.grapevine.chaincode.launch;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs each build on a thread of its own, so that it can be written as a sequence of calls that wait. A build is aborted by an interrupt, and
 * cleans up before its future completes. Safe from any thread.
 */
public final class BuildThreads {
    private static final String STOPPING = "this peer is stopping";

    /** A step of a build. */
    @FunctionalInterface
    public interface Step<T> {
        T run() throws IOException, InterruptedException;
    }

    private final Executor threads;
    private final Duration limit;
    private final Semaphore compilers =
            new Semaphore(Math.max(2, Runtime.getRuntime().availableProcessors() / 2), true);
    private final Map<FutureTask<?>, CompletableFuture<?>> running = new ConcurrentHashMap<>();
    private volatile boolean stopping;

    /**
     * @param threads gives each task a thread of its own
     * @param limit after which a build counts as hung and is aborted
     */
    public BuildThreads(Executor threads, Duration limit) {
        this.threads = threads;
        this.limit = limit;
    }

    public <T> CompletableFuture<T> submit(Step<T> build) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        FutureTask<T> task = new FutureTask<>(build::run);
        running.put(task, outcome);
        if (stopping) {
            task.cancel(false);
        }
        CompletableFuture<?> unused = outcome.copy()
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((result, failure) -> task.cancel(true));
        threads.execute(() -> {
            task.run();
            Thread.interrupted();
            conclude(task, outcome);
            running.remove(task);
        });
        return outcome;
    }

    private <T> void conclude(FutureTask<T> finished, CompletableFuture<T> outcome) {
        try {
            outcome.complete(finished.get());
        } catch (ExecutionException e) {
            outcome.completeExceptionally(e.getCause());
        } catch (CancellationException | InterruptedException aborted) {
            outcome.completeExceptionally(new IOException(
                    stopping ? STOPPING : "the build was aborted after " + limit.toMinutes() + " minutes"));
        }
    }

    /** Runs the costly part of a build, of which only a few run at once. Looking for an earlier build does not count. */
    public <T> T compile(Step<T> step) throws IOException, InterruptedException {
        compilers.acquire();
        try {
            return step.run();
        } finally {
            compilers.release();
        }
    }

    /** Aborts all builds; completes when they have cleaned up. */
    public CompletableFuture<Void> stop() {
        stopping = true;
        running.keySet().forEach(task -> task.cancel(true));
        return CompletableFuture.allOf(running.values().toArray(CompletableFuture[]::new))
                .exceptionally(aborted -> null);
    }
}
