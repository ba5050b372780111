package dev.grapevine.node;

import dev.grapevine.base.time.Pool;
import dev.grapevine.node.health.PoolWatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks in the order in which they come, on as few threads as keep the processors busy. Most tasks take microseconds, less than waking a
 * thread for each would. A task that lasts, because it waits for the disk for example, stops counting after a moment, and the next task gets
 * another thread. Such tasks may also compute, and dozens of them would starve the threads that commit and that serve the network, so the
 * number of threads grows in {@linkplain Stage stages}, up to a limit.
 *
 * <p>A task goes to the most recently idle thread, as an unfair {@link SynchronousQueue} hands it over. A fixed thread pool takes its threads in
 * turn: one client would keep all of them alive, and meet each with a cold cache.
 *
 * <p>The pool has at most one thread for every 32 MiB of heap, but at least 8. A thread that serves a block below 4 MiB holds a few copies of
 * that block, and only the number of threads limits this memory.
 */
final class ServiceThreads extends AbstractExecutorService implements Pool.Backlog {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceThreads.class);

    /** While tasks wait and none comes or ends, the running ones are looked at after so many times the first stage's age. */
    private static final int LOOK_AFTER = 2;

    /** No task begins while so many running tasks are younger than {@code age}. */
    record Stage(int tasks, Duration age) {}

    /**
     * How many tasks run at once.
     *
     * @param stages the youngest first
     * @param all the limit for tasks of any age
     */
    record Limits(List<Stage> stages, int all) {}

    /** A task that has been given a thread. */
    private static final class Turn {
        private final Runnable task;
        private final long begun = System.nanoTime();

        Turn(Runnable task) {
            this.task = task;
        }
    }

    private final Limits limits;
    private final ThreadPoolExecutor threads;
    private final ScheduledThreadPoolExecutor timer;
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    /** The running tasks, the oldest first. */
    private final List<Turn> running = new ArrayList<>();

    private final AtomicBoolean lacksThreads = new AtomicBoolean();
    private long finished;
    private boolean isWatched;
    private boolean isShutdown;

    ServiceThreads(Limits limits, ThreadFactory factory) {
        this.limits = limits;
        this.threads = Pool.SERVICE.threadPerTask(factory);
        this.timer = new ScheduledThreadPoolExecutor(1, factory, new ThreadPoolExecutor.DiscardPolicy());
        timer.prestartCoreThread();
        Pool.SERVICE.watch(this);
    }

    @Override
    public synchronized int waitingTasks() {
        return waiting.size();
    }

    @Override
    public void execute(Runnable task) {
        boolean unused = start(admit(task));
    }

    synchronized PoolWatch.Load load(boolean isAtWork) {
        return new PoolWatch.Load("service", finished, !waiting.isEmpty() || running.size() >= limits.all(), isAtWork);
    }

    private synchronized @Nullable Turn admit(Runnable task) {
        if (isShutdown) {
            throw new RejectedExecutionException("the node's resources are closed");
        }
        waiting.add(task);
        return next();
    }

    /** Takes the first waiting task, if it may begin. */
    private synchronized @Nullable Turn next() {
        Turn next = null;
        if (!waiting.isEmpty() && running.size() < limits.all() && hasProcessor()) {
            next = new Turn(waiting.remove());
            running.add(next);
        }
        watch();
        return next;
    }

    private boolean hasProcessor() {
        for (Stage stage : limits.stages()) {
            int oldest = running.size() - stage.tasks();
            if (oldest >= 0
                    && System.nanoTime() - running.get(oldest).begun
                            < stage.age().toNanos()) {
                return false;
            }
        }
        return true;
    }

    /** Gives a turn a thread; false if there is no turn, or no thread can be made. Then the task goes on waiting. */
    private boolean start(@Nullable Turn turn) {
        if (turn == null) {
            return false;
        }
        try {
            threads.execute(() -> work(turn));
            lacksThreads.set(false);
            return true;
        } catch (RuntimeException | Error noThread) {
            putBack(turn);
            if (!lacksThreads.getAndSet(true)) {
                LOG.warn(
                        "Cannot create a thread, so calls are waiting; raise the process or memory limit: {}",
                        noThread.toString());
            }
            return false;
        }
    }

    private synchronized void putBack(Turn turn) {
        running.remove(turn);
        waiting.addFirst(turn.task);
        watch();
    }

    private void work(Turn first) {
        for (Turn turn = first; turn != null; turn = after(turn)) {
            try {
                turn.task.run();
            } catch (Throwable failure) {
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), failure);
            }
            // A cancelled task leaves its thread interrupted, which must not end the next task.
            boolean unused = Thread.interrupted();
        }
    }

    /** The turn that follows on the same thread; null if the thread is not needed. */
    private synchronized @Nullable Turn after(Turn ended) {
        running.remove(ended);
        finished++;
        return next();
    }

    /** Looks again in a moment while tasks wait below the limit, since no running task need ever end; and completes a shutdown. */
    private void watch() {
        if (!isWatched && !waiting.isEmpty() && running.size() < limits.all()) {
            isWatched = true;
            Future<?> unused = timer.schedule(
                    this::look, LOOK_AFTER * limits.stages().get(0).age().toNanos(), TimeUnit.NANOSECONDS);
        }
        if (isShutdown && waiting.isEmpty() && running.isEmpty()) {
            timer.shutdownNow();
            threads.shutdown();
        }
    }

    private void look() {
        synchronized (this) {
            isWatched = false;
        }
        boolean started;
        do {
            started = start(next());
        } while (started);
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
        timer.shutdownNow();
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
