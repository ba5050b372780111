package dev.grapevine.node;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Calls from other threads into the node's loop. */
public final class LoopCalls {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Scheduler loop;
    private final Map<Long, CompletableFuture<?>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong calls = new AtomicLong();
    private volatile boolean closed;

    public LoopCalls(Scheduler loop) {
        this.loop = loop;
    }

    /** Runs on the loop; the future has its result, or what it threw. It fails if the loop ends before. */
    public <T> CompletableFuture<T> call(Supplier<T> task) {
        return begin(result -> result.complete(task.get()));
    }

    /** As {@link #call}, for a client: the future also fails, with a {@link TimeoutException}, if the loop is stuck. */
    public <T> CompletableFuture<T> ask(Supplier<T> task) {
        return Timeouts.limit(call(task), PATIENCE);
    }

    /**
     * Begins something on the loop that ends later. The future fails if the task throws, or the loop ends before.
     *
     * @param task completes the future it is given, now or some time
     */
    public <T> CompletableFuture<T> begin(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long call = calls.incrementAndGet();
        waiting.put(call, result);
        CompletableFuture<T> unused = result.whenComplete((done, failure) -> waiting.remove(call));
        loop.execute(() -> {
            try {
                task.accept(result);
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            } catch (Error e) {
                result.completeExceptionally(e);
                throw e; // the loop tells whoever looks after the node
            }
        });
        if (closed) {
            failWaiting();
        }
        return result;
    }

    /** After the loop has ended, which forgets what it was to do: fails what still waits, and every later call. */
    public void close() {
        closed = true;
        failWaiting();
    }

    private void failWaiting() {
        waiting.values().forEach(call -> call.completeExceptionally(stopped()));
        waiting.clear();
    }

    public static IllegalStateException stopped() {
        return new NotRunningException();
    }

    /**
     * Runs on the loop and waits for it, which a thread of a pool must not do.
     *
     * @throws IllegalStateException on the loop itself, where waiting would never end, or if the loop does not answer
     */
    public <T> T await(Supplier<T> task) {
        if (loop.inLoop()) {
            throw new IllegalStateException(
                    "this call waits for the event loop, but was made on it from a listener; make it on"
                            + " another thread");
        }
        try {
            return call(task).get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the node", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("the node failed", e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "the node has stopped or is overloaded: no response within " + GoDuration.text(PATIENCE), e);
        }
    }

    /** The same for a task without a result. */
    public void await(Runnable task) {
        await(() -> {
            task.run();
            return true;
        });
    }
}
