package dev.grapevine.services.gateway;

import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.GatewayClock;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Logs where a slow gateway call has spent its time. Safe from any thread. */
final class SlowCalls {
    private static final Duration SLOW = Duration.ofSeconds(1);

    private final GatewayClock clock;
    private final Consumer<String> log;
    private final LogThrottle throttle = new LogThrottle(10, Duration.ofMinutes(1));

    SlowCalls(GatewayClock clock, Consumer<String> log) {
        this.clock = clock;
        this.log = log;
    }

    /** Begins a call, and returns the call's own future. */
    <A> CompletableFuture<A> watch(String method, Supplier<CompletableFuture<A>> begin) {
        CallTimes times = new CallTimes(clock);
        Context timed = times.in(Context.current());
        Context outside = timed.attach();
        try {
            CompletableFuture<A> answer = begin.get();
            CompletableFuture<A> unused = answer.whenComplete((value, failure) -> ended(method, times, failure));
            return answer;
        } finally {
            timed.detach(outside);
        }
    }

    private void ended(String method, CallTimes times, @Nullable Throwable failure) {
        if (times.isLateBy(SLOW)) {
            throttle.admit(clock.nanoTime())
                    .ifPresent(omitted -> log.accept("Slow gateway call: method=" + method + " result="
                            + result(failure) + " " + times.describe() + " omitted=" + omitted));
        }
    }

    private static String result(@Nullable Throwable failure) {
        if (failure == null) {
            return "ok";
        }
        return failure instanceof CancellationException ? "cancelled" : "failed";
    }
}
