package dev.grapevine.gossipservice;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.proto.api.OperationRefusedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Runs the calls of an application's ledger one at a time, on threads that may block. This class is thread-safe. */
final class LedgerCalls {
    private static final Duration SLOW = Duration.ofSeconds(5);

    private final Executor inTurn;
    private final LongSupplier clock;
    private final Queue<Waiting> unfinished = new ArrayDeque<>();
    private boolean closed;

    private record Waiting(CompletableFuture<?> result, long since) {}

    LedgerCalls(Executor threads, LongSupplier clock) {
        this.inTurn = MoreExecutors.newSequentialExecutor(threads);
        this.clock = clock;
    }

    /** Queues a call. The dependent actions of the future delay the next call. */
    synchronized <T> CompletableFuture<T> submit(Callable<T> call) {
        if (closed) {
            return CompletableFuture.failedFuture(ended());
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        inTurn.execute(() -> run(call, result));
        unfinished.add(new Waiting(result, clock.getAsLong()));
        return result;
    }

    private <T> void run(Callable<T> call, CompletableFuture<T> result) {
        try {
            if (isClosed()) {
                result.completeExceptionally(ended());
            } else {
                result.complete(call.call());
            }
        } catch (Throwable e) {
            result.completeExceptionally(e);
        }
        synchronized (this) {
            unfinished.poll();
        }
    }

    /** Returns the age of the oldest unfinished call, if that is too long. */
    synchronized Optional<Duration> slowness() {
        return Optional.ofNullable(unfinished.peek())
                .map(oldest -> Duration.ofNanos(clock.getAsLong() - oldest.since()))
                .filter(age -> age.compareTo(SLOW) >= 0);
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Fails all calls. The future completes when the running one has returned. */
    CompletableFuture<Void> close() {
        List<Waiting> abandoned;
        synchronized (this) {
            closed = true;
            abandoned = List.copyOf(unfinished);
        }
        abandoned.forEach(call -> call.result().completeExceptionally(ended()));
        return CompletableFuture.runAsync(() -> {}, inTurn);
    }

    static OperationRefusedException ended() {
        return new OperationRefusedException("the channel was left, or the service has stopped");
    }
}
