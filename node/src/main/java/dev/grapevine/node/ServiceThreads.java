package dev.grapevine.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a limited number of tasks at once; further tasks wait in order. A task goes to the most recently idle thread, as an unfair {@link
 * SynchronousQueue} hands it over. A fixed thread pool takes its threads in turn: one client would keep all of them alive, and meet each with a
 * cold cache.
 */
final class ServiceThreads extends AbstractExecutorService {
    private final int limit;
    private final ThreadPoolExecutor threads;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /** @param idle a thread without a task ends after this time */
    ServiceThreads(int limit, Duration idle, ThreadFactory factory) {
        this.limit = limit;
        this.threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, idle.toNanos(), TimeUnit.NANOSECONDS, new SynchronousQueue<>(), factory);
    }

    @Override
    public void execute(Runnable task) {
        if (!admit(task)) {
            return;
        }
        try {
            threads.execute(() -> work(task));
        } catch (RuntimeException | Error noThread) {
            leave();
            throw noThread;
        }
    }

    /** Whether a task would begin at once. */
    synchronized boolean hasRoom() {
        return running < limit;
    }

    /** False if the task has to wait. */
    private synchronized boolean admit(Runnable task) {
        if (isShutdown()) {
            throw new RejectedExecutionException("the node's resources are closed");
        }
        if (!hasRoom()) {
            waiting.add(task);
            return false;
        }
        running++;
        return true;
    }

    private void work(Runnable first) {
        Runnable task = first;
        try {
            while (task != null) {
                run(task);
                task = next();
            }
        } finally {
            if (task != null) {
                leave();
            }
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) {
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), failure);
        }
        // A cancelled task leaves its thread interrupted, which must not end the next task.
        boolean unused = Thread.interrupted();
    }

    /** The task that takes the place of one that has ended; null if the place is free now. */
    private synchronized @Nullable Runnable next() {
        if (waiting.isEmpty()) {
            leave();
        }
        return waiting.poll();
    }

    private synchronized void leave() {
        running--;
    }

    @Override
    public void shutdown() {
        threads.shutdown();
    }

    @Override
    public synchronized List<Runnable> shutdownNow() {
        List<Runnable> left = List.copyOf(waiting);
        waiting.clear();
        threads.shutdownNow();
        return left;
    }

    @Override
    public boolean isShutdown() {
        return threads.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return threads.awaitTermination(timeout, unit);
    }
}
