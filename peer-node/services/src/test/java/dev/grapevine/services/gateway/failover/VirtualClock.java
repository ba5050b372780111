package dev.grapevine.services.gateway.failover;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.VirtualTime;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The gateway's clock and executor in virtual time. */
public final class VirtualClock extends GatewayClock implements Executor {
    public final VirtualTime time;
    private final Scheduler loop;
    private final Random random;
    private final Deadline.Ticker ticker = new Deadline.Ticker() {
        @Override
        public long nanoTime() {
            return time.nanoTime();
        }
    };

    /** gRPC wants such a service for the deadline of a context. It starts no thread. */
    private final ScheduledExecutorService deadlines = new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            loop.schedule(Duration.ofNanos(unit.toNanos(delay)), task);
            return null;
        }
    };

    public VirtualClock(long seed) {
        time = new VirtualTime(seed);
        loop = time.newNode();
        random = new Random(time.newRandom().nextLong());
    }

    /** Checks a property in a new world for each seed. The system property {@code gateway.seeds} sets their number, and {@code gateway.seed} picks one. */
    public static void forSeeds(int usually, Consumer<VirtualClock> property) {
        Long only = Long.getLong("gateway.seed");
        (only == null ? LongStream.range(0, Integer.getInteger("gateway.seeds", usually)) : LongStream.of(only))
                .forEach(seed -> {
                    try {
                        property.accept(new VirtualClock(seed));
                    } catch (AssertionError | RuntimeException failure) {
                        throw new AssertionError(
                                "The property fails with -Dgateway.seed=" + seed + ": " + failure, failure);
                    }
                });
    }

    /** Makes a call in a context that ends with it, as a gRPC server does. */
    public <T> CompletableFuture<T> serve(@Nullable Deadline deadline, Supplier<CompletableFuture<T>> call) {
        Context.CancellableContext context = deadline == null
                ? Context.current().withCancellation()
                : Context.current().withDeadline(deadline, deadlines);
        Context outside = context.attach();
        try {
            return call.get().whenComplete((result, failure) -> execute(context::close));
        } finally {
            context.detach(outside);
        }
    }

    public void in(long millis, Runnable task) {
        loop.schedule(Duration.ofMillis(millis), task);
    }

    public <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    @Override
    public long nanoTime() {
        return time.nanoTime();
    }

    @Override
    public Deadline deadlineAfter(Duration delay) {
        return Deadline.after(delay.toNanos(), TimeUnit.NANOSECONDS, ticker);
    }

    @Override
    public Executor delayed(Duration delay, Executor executor) {
        return task -> loop.schedule(delay, () -> executor.execute(task));
    }

    @Override
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        loop.schedule(timeout, () -> {
            if (!future.isDone()) {
                future.completeExceptionally(new TimeoutException());
            }
        });
        return future;
    }

    @Override
    public Random random() {
        return random;
    }
}
