package dev.grapevine.base.time;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A result that exists already or will arrive on the loop. Unlike a future, it does not swallow the exceptions of its consumers. A result that
 * exists is consumed at once, so code that uses this class behaves like a plain call if nothing takes time. On the loop only.
 */
public final class Pending<T> {
    private final Scheduler loop;
    private final List<Runnable> waiting = new ArrayList<>();
    private @Nullable T value;
    private @Nullable Throwable failure;

    public Pending(Scheduler loop) {
        this.loop = loop;
    }

    public static <T> Pending<T> ready(Scheduler loop, T result) {
        Pending<T> pending = new Pending<>(loop);
        pending.value = result;
        return pending;
    }

    /** Brings the result of a future onto the loop. */
    public static <T> Pending<T> of(Scheduler loop, CompletableFuture<T> future) {
        Pending<T> pending = new Pending<>(loop);
        boolean isDone = future.isDone();
        CompletableFuture<?> unused = future.whenComplete((result, error) -> {
            Throwable cause = error == null ? null : Completions.cause(error);
            if (isDone) {
                pending.settle(result, cause);
            } else {
                loop.execute(() -> pending.settle(result, cause));
            }
        });
        return pending;
    }

    private void settle(@Nullable T result, @Nullable Throwable error) {
        value = result;
        failure = error;
        waiting.forEach(loop::attempt);
        waiting.clear();
    }

    public void settleAs(Pending<T> settled) {
        settle(settled.value, settled.failure);
    }

    public boolean isSettled() {
        return value != null || failure != null;
    }

    public boolean hasFailed() {
        return failure != null;
    }

    /** Runs a task once there is a result or a failure. */
    public void whenSettled(Runnable task) {
        if (isSettled()) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /** Consumes the result; nothing happens after a failure. */
    public void then(Consumer<T> consumer) {
        then(consumer, error -> {});
    }

    public void then(Consumer<T> consumer, Consumer<Throwable> failed) {
        whenSettled(() -> {
            if (value != null) {
                consumer.accept(value);
            } else if (failure != null) {
                failed.accept(failure);
            }
        });
    }

    public <R> Pending<R> map(Function<T, R> mapping) {
        Pending<R> mapped = new Pending<>(loop);
        whenSettled(() -> {
            R result;
            try {
                result = value == null ? null : mapping.apply(value);
            } catch (RuntimeException e) {
                mapped.settle(null, e);
                throw e;
            }
            mapped.settle(result, failure);
        });
        return mapped;
    }

    public <R> Pending<R> flatMap(Function<T, Pending<R>> next) {
        Pending<R> chained = new Pending<>(loop);
        then(
                result -> {
                    Pending<R> inner = next.apply(result);
                    inner.whenSettled(() -> chained.settleAs(inner));
                },
                error -> chained.settle(null, error));
        return chained;
    }
}
