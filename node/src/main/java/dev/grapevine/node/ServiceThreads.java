package dev.grapevine.node;

import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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
 * Runs tasks in the order in which they come, on as few threads as keep the processors busy. Most tasks take microseconds, less than waking a
 * thread for each would. A task that lasts, because it waits for the disk for example, stops counting after a moment, and the next task gets
 * another thread, up to a limit.
 *
 * <p>A task goes to the most recently idle thread, as an unfair {@link SynchronousQueue} hands it over. A fixed thread pool takes its threads in
 * turn: one client would keep all of them alive, and meet each with a cold cache.
 */
final class ServiceThreads extends AbstractExecutorService {
    private final int processors;
    private final long briefNanos;
    private final Executor inAMoment;
    private final int limit;
    private final ThreadPoolExecutor threads;
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    /** The running tasks that are taken to use a processor, the oldest first. */
    private final Queue<Turn> fresh = new ArrayDeque<>();

    private int running;
    private boolean isWatched;
    private boolean isShutdown;

    /** A task that has been given a thread. */
    private static final class Turn {
        private final Runnable task;
        private final long begun = System.nanoTime();

        Turn(Runnable task) {
            this.task = task;
        }
    }

    /**
     * @param processors brief tasks that run at once
     * @param brief the longest time that a task counts as brief
     * @param limit all tasks that run at once
     * @param idle a thread without a task ends after this time
     */
    ServiceThreads(int processors, Duration brief, int limit, Duration idle, ThreadFactory factory) {
        this.processors = processors;
        this.briefNanos = brief.toNanos();
        this.inAMoment = CompletableFuture.delayedExecutor(briefNanos, TimeUnit.NANOSECONDS, Runnable::run);
        this.limit = limit;
        this.threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, idle.toNanos(), TimeUnit.NANOSECONDS, new SynchronousQueue<>(), factory);
    }

    @Override
    public void execute(Runnable task) {
        Turn turn = admit(task);
        if (turn == null) {
            return;
        }
        try {
            threads.execute(() -> work(turn));
        } catch (RuntimeException | Error noThread) {
            withdraw(turn);
            throw noThread;
        }
    }

    /** Whether a task would find a thread, at once or within moments. */
    synchronized boolean hasRoom() {
        return running + waiting.size() < limit;
    }

    /** Null if the task has to wait. */
    private synchronized @Nullable Turn admit(Runnable task) {
        if (isShutdown) {
            throw new RejectedExecutionException("the node's resources are closed");
        }
        if (waiting.isEmpty() && mayBegin()) {
            return begin(task);
        }
        waiting.add(task);
        watch();
        return null;
    }

    private boolean mayBegin() {
        if (fresh.size() == processors && System.nanoTime() - fresh.element().begun >= briefNanos) {
            fresh.remove();
        }
        return running < limit && fresh.size() < processors;
    }

    private Turn begin(Runnable task) {
        Turn turn = new Turn(task);
        fresh.add(turn);
        running++;
        return turn;
    }

    private void work(Turn first) {
        for (Turn turn = first; turn != null; turn = after(turn)) {
            run(turn.task);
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

    /** The turn that follows on the same thread; null if the thread is not needed. */
    private synchronized @Nullable Turn after(Turn ended) {
        fresh.remove(ended);
        running--;
        return next();
    }

    /** Takes back a turn for which no thread could be made. */
    private synchronized void withdraw(Turn turn) {
        fresh.remove(turn);
        running--;
        watch();
    }

    /** Takes the first waiting task, if it may begin. */
    private synchronized @Nullable Turn next() {
        Turn next = !waiting.isEmpty() && mayBegin() ? begin(waiting.remove()) : null;
        watch();
        return next;
    }

    /** Looks again in a moment while tasks wait below the limit, since no running task need ever end; and completes a shutdown. */
    private void watch() {
        if (!isWatched && !waiting.isEmpty() && running < limit) {
            isWatched = true;
            inAMoment.execute(this::look);
        }
        if (isShutdown && waiting.isEmpty() && running == 0) {
            threads.shutdown();
        }
    }

    private void look() {
        synchronized (this) {
            isWatched = false;
        }
        Turn turn = next();
        while (turn != null && start(turn)) {
            turn = next();
        }
    }

    /** False if no thread can be made: the task has been accepted, so it goes on waiting. */
    private boolean start(Turn turn) {
        try {
            threads.execute(() -> work(turn));
            return true;
        } catch (RuntimeException | Error noThread) {
            synchronized (this) {
                waiting.addFirst(turn.task);
                withdraw(turn);
            }
            return false;
        }
    }

    @Override
    public synchronized void shutdown() {
        isShutdown = true;
        watch();
    }

    @Override
    public synchronized List<Runnable> shutdownNow() {
        List<Runnable> left = List.copyOf(waiting);
        isShutdown = true;
        waiting.clear();
        threads.shutdownNow();
        return left;
    }

    @Override
    public synchronized boolean isShutdown() {
        return isShutdown;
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
