package dev.grapevine.node;

import dev.grapevine.base.time.Pool;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs an application's code away from the event loop. A task may wait for any later task, so the number of threads has
 * no limit. Only one thread is woken at a time, so a burst of short tasks needs few. Above {@link #USUAL_THREADS},
 * threads are added only while no task finishes. This class is thread-safe.
 */
public final class Callbacks implements Executor {
    /** Belongs to the process, because futures also complete while their node and its resources are being closed. */
    public static final Executor THREADS = new Callbacks(Duration.ofMillis(100));

    static final int USUAL_THREADS = 32;

    private final Executor pool = Pool.CALLBACK.threadPerTask(Pool.CALLBACK.threads());
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean waking = new AtomicBoolean();
    private final Semaphore permits = new Semaphore(USUAL_THREADS);
    private final AtomicInteger waitsWithoutProgress = new AtomicInteger();
    private final Duration stall;

    /** @param stall the time without a finished task after which the first extra thread runs */
    Callbacks(Duration stall) {
        this.stall = stall;
    }

    /** Returns a future with the same outcome, whose dependent actions may block. */
    public static <T> CompletableFuture<T> offLoop(CompletableFuture<T> source) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Executor completer = source.isDone() ? Runnable::run : THREADS;
        CompletableFuture<Boolean> unused = source.handleAsync(
                (value, failure) -> failure == null ? result.complete(value) : result.completeExceptionally(failure),
                completer);
        return result;
    }

    /** Returns a future with the same outcome, and releases the result if that future was cancelled or has timed out. */
    public static <T> CompletableFuture<T> handOver(CompletableFuture<T> source, Consumer<T> release) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<T> unused = source.whenComplete((value, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.complete(value)) {
                THREADS.execute(() -> release.accept(value));
            }
        });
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
        awaitPermitOrStall();
        waking.set(false);
        try {
            runTasks();
        } finally {
            // An extra thread leaves a permit too, so tasks that wait for ever delay the later ones only once.
            if (permits.availablePermits() < USUAL_THREADS) {
                permits.release();
            }
        }
    }

    /** The waits get shorter during a stall, so thousands of tasks that wait for a later one lose about a second. */
    private void awaitPermitOrStall() {
        try {
            boolean mayRun = permits.tryAcquire();
            while (!mayRun) {
                long timeout = stall.toNanos() / waitsWithoutProgress.incrementAndGet();
                mayRun = permits.tryAcquire(timeout, TimeUnit.NANOSECONDS) || waitsWithoutProgress.get() > 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                wake();
            } finally {
                // An interrupt that one task has left behind must not reach the next.
                Thread.interrupted();
                task.run();
                waitsWithoutProgress.set(0);
            }
        }
    }
}
