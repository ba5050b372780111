package dev.grapevine.base.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the timeouts that every transaction sets, and that hardly ever expire. {@link CompletableFuture#orTimeout} wakes a thread when
 * a timeout is set, and again when it is cancelled. This class wakes its thread only for a new earliest timeout. It is safe from any thread.
 */
public final class Timeouts {
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private Timeouts() {}

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, Pool.named("call-timeouts"));
        timer.setRemoveOnCancelPolicy(true);
        // The thread stays, because a process that has reached its limit of threads could not start another.
        timer.prestartCoreThread();
        return timer;
    }

    /** Runs a task that does not block after a delay. The result cancels the task, and releases everything that it refers to. */
    public static Runnable after(Duration delay, Runnable task) {
        Future<?> scheduled = TIMER.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    /** Fails a future with a {@link TimeoutException} unless it completes in time, and returns that same future. */
    public static <T> CompletableFuture<T> limit(CompletableFuture<T> future, Duration timeout) {
        if (!future.isDone()) {
            Runnable cancel = after(timeout, () -> future.completeExceptionally(new TimeoutException()));
            CompletableFuture<T> unused = future.whenComplete((value, failure) -> cancel.run());
        }
        return future;
    }
}
