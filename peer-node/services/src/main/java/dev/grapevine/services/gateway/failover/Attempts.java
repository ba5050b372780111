package dev.grapevine.services.gateway.failover;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calls to other nodes that serve one client's call. Their events come on any thread, and are handled one at a time in the client's context
 * until there is a result. A call that has stalled continues, and ends with the client's call at the latest.
 *
 * <p>Before a silent connection counts as stalled, a large request gets another second for every 128 KiB. If a new
 * connection to the same address works, the call is repeated there. A call that has used half of its time stalls after
 * a second at the earliest. It does not stall while the node is alive and responds to other slow calls, or while its
 * request would still be uploading at 1 Mbit/s.
 */
public final class Attempts<R> {
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final Context client = Context.current();
    private final Executor inTurn = MoreExecutors.newSequentialExecutor(Runnable::run);
    private final List<Attempt> inFlight = new ArrayList<>();
    private final Consumer<Attempts<R>> advance;

    private static final class Attempt {
        final String group;
        boolean stalled;

        Attempt(String group) {
            this.group = group;
        }
    }

    private Attempts(Consumer<Attempts<R>> advance) {
        this.advance = advance;
    }

    /** Runs {@code advance} now and after each response or stall. It starts further calls, finishes, or throws the client's error. */
    public static <R> CompletableFuture<R> run(Consumer<Attempts<R>> advance) {
        Attempts<R> attempts = new Attempts<>(advance);
        attempts.handle(() -> {});
        return attempts.result;
    }

    /**
     * Calls one target after the other, each when the one before has failed or stalled.
     *
     * @param call makes a call, and gets what it must run if the call stalls
     * @param accept turns a response into the result, or into nothing if the next target is to be tried
     * @return empty if no response was accepted
     */
    public static <T, A, R> CompletableFuture<Optional<R>> first(
            List<T> targets, BiFunction<T, Runnable, CompletableFuture<A>> call, BiFunction<T, A, Optional<R>> accept) {
        Iterator<T> untried = targets.iterator();
        return run(attempts -> {
            if (!attempts.expectsAny() && untried.hasNext()) {
                T target = untried.next();
                attempts.start(
                        "",
                        stalled -> call.apply(target, stalled),
                        response ->
                                accept.apply(target, response).map(Optional::of).ifPresent(attempts::finish));
            } else if (attempts.isIdle()) {
                attempts.finish(Optional.empty());
            }
        });
    }

    /** Starts a call to a node of a group. */
    public <A> void start(String group, Function<Runnable, CompletableFuture<A>> call, Consumer<A> responded) {
        Attempt attempt = new Attempt(group);
        inFlight.add(attempt);
        CompletableFuture<A> unused = call.apply(() -> handle(() -> attempt.stalled = true))
                .whenComplete((response, failure) -> handle(() -> {
                    inFlight.remove(attempt);
                    if (failure == null) {
                        responded.accept(response);
                    } else {
                        result.completeExceptionally(failure);
                    }
                }));
    }

    /** Counts the calls to a group that are in flight. */
    public long inFlight(String group) {
        return inFlight.stream().filter(attempt -> attempt.group.equals(group)).count();
    }

    /** Counts the calls to a group that are in flight and have not stalled. */
    public long expected(String group) {
        return inFlight.stream()
                .filter(attempt -> attempt.group.equals(group) && !attempt.stalled)
                .count();
    }

    public boolean expectsAny() {
        return inFlight.stream().anyMatch(attempt -> !attempt.stalled);
    }

    public boolean isIdle() {
        return inFlight.isEmpty();
    }

    public void finish(R value) {
        result.complete(value);
    }

    private void handle(Runnable event) {
        inTurn.execute(client.wrap(() -> {
            try {
                if (!result.isDone()) {
                    event.run();
                }
                if (!result.isDone()) {
                    advance.accept(this);
                }
            } catch (RuntimeException failure) {
                result.completeExceptionally(failure);
            }
        }));
    }
}
