package dev.grapevine.services.gateway.failover;

import dev.grapevine.base.time.Timeouts;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The gateway's only source of time, timers and randomness. A subclass lets it run in virtual time. Safe from any thread. */
public class GatewayClock {
    public static final GatewayClock SYSTEM = new GatewayClock();

    protected GatewayClock() {}

    public long nanoTime() {
        return System.nanoTime();
    }

    public final Duration since(long nanoTime) {
        return Duration.ofNanos(nanoTime() - nanoTime);
    }

    public Deadline deadlineAfter(Duration time) {
        return Deadline.after(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns an executor that passes each task to the given one after a delay. */
    public Executor delayed(Duration delay, Executor executor) {
        return CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, executor);
    }

    /** Does what {@link CompletableFuture#orTimeout} does. */
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        return Timeouts.limit(future, timeout);
    }

    /** Returns randomness for the calling thread. */
    public Random random() {
        return ThreadLocalRandom.current();
    }

    /** Completes after a delay, on the executor and in the current gRPC context. */
    public final CompletableFuture<Void> after(Duration delay, Executor executor) {
        return CompletableFuture.runAsync(
                () -> {}, delayed(delay, Context.current().fixedContextExecutor(executor)));
    }
}
