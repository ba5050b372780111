package dev.grapevine.node;

import dev.grapevine.proto.time.Pool;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs an application's code away from the event loop. A task may wait for any later task, so the number of threads has
 * no limit. Only one thread is woken at a time, so a burst of short tasks needs few. This class is thread-safe.
 */
public final class Callbacks implements Executor {
    /** Belongs to the process, because futures also complete while their node and its resources are being closed. */
    public static final Executor THREADS = new Callbacks();

    private final Executor pool = Pool.CALLBACK.threadPerTask(Pool.CALLBACK.threads());
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean waking = new AtomicBoolean();

    private Callbacks() {}

    /** Returns a future with the same outcome, whose dependent actions may block. */
    public static <T> CompletableFuture<T> offLoop(CompletableFuture<T> source) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Executor completer = source.isDone() ? Runnable::run : THREADS;
        CompletableFuture<Boolean> unused = source.handleAsync(
                (value, failure) -> failure == null ? result.complete(value) : result.completeExceptionally(failure),
                completer);
        return result;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        wake();
    }

    private void wake() {
        if (!tasks.isEmpty() && waking.compareAndSet(false, true)) {
            try {
                pool.execute(this::drain);
            } catch (OutOfMemoryError noThread) {
                waking.set(false);
                throw noThread;
            }
        }
    }

    private void drain() {
        waking.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                wake();
            } finally {
                // An interrupt that one task has left behind must not reach the next.
                Thread.interrupted();
                task.run();
            }
        }
    }
}
