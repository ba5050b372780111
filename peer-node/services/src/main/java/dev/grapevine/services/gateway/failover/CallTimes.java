package dev.grapevine.services.gateway.failover;

import dev.grapevine.base.Printable;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Records for whom one client's call waits, and for how long. It travels in the call's gRPC context, and is safe from any thread. */
public final class CallTimes {
    private static final int MAX_STEPS = 64;
    private static final long UNFINISHED = -1;

    /** Stands in where no client waits, as for a probe. */
    private static final CallTimes NONE = new CallTimes(GatewayClock.SYSTEM);

    private static final Context.Key<CallTimes> OF_CALL = Context.keyWithDefault("times of a gateway call", NONE);

    private final GatewayClock clock;
    private final long began;
    private final List<Step> steps = new ArrayList<>();
    private boolean hasMoreSteps;
    private volatile String channel = "";
    private volatile String transaction = "";
    private volatile Duration expected = Duration.ZERO;

    /** Its times are nanoseconds since the call began. */
    private static final class Step {
        final String role;
        final String node;
        final long start;
        volatile long end = UNFINISHED;

        Step(String role, String node, long start) {
            this.role = role;
            this.node = node;
            this.start = start;
        }
    }

    public CallTimes(GatewayClock clock) {
        this.clock = clock;
        this.began = clock.nanoTime();
    }

    public static CallTimes current() {
        return OF_CALL.get();
    }

    /** Returns a context whose steps count for this call. */
    public Context in(Context context) {
        return context.withValue(OF_CALL, this);
    }

    /** Names the current call's transaction. */
    public static void name(String channel, String transaction) {
        CallTimes call = current();
        if (call != NONE) {
            call.channel = channel;
            call.transaction = transaction;
        }
    }

    /** Notes that the current call takes this long on a healthy network. */
    public static void expect(Duration time) {
        CallTimes call = current();
        if (call != NONE) {
            call.expected = time;
        }
    }

    /**
     * Starts a step of the current call, and measures it.
     *
     * @param node the address that the step waits for; empty if there is none
     * @return completes after the time is noted. Cancelling it does not cancel the step
     */
    public static <T> CompletableFuture<T> measure(String role, String node, Supplier<CompletableFuture<T>> work) {
        CallTimes call = current();
        if (call == NONE) {
            return work.get();
        }
        Step step = new Step(role, node, call.elapsed());
        call.add(step);
        return work.get().whenComplete((result, failure) -> step.end = call.elapsed());
    }

    private synchronized void add(Step step) {
        if (steps.size() < MAX_STEPS) {
            steps.add(step);
        } else {
            hasMoreSteps = true;
        }
    }

    private long elapsed() {
        return clock.nanoTime() - began;
    }

    /** Whether the call has lasted this much longer than expected. */
    public boolean isLateBy(Duration margin) {
        return Duration.ofNanos(elapsed()).minus(expected).compareTo(margin) >= 0;
    }

    /** Returns the fields of a log line. */
    public synchronized String describe() {
        long now = elapsed();
        StringJoiner text = new StringJoiner(", ", "[", hasMoreSteps ? ", …]" : "]");
        for (Step step : steps) {
            long end = step.end;
            text.add(step.role + (step.node.isEmpty() ? "" : " " + Printable.of(step.node))
                    + (end == UNFINISHED
                            ? " unanswered for " + millis(now - step.start)
                            : " took " + millis(end - step.start))
                    + " ms from " + millis(step.start));
        }
        return "channel=" + Printable.of(channel) + " txId=" + Printable.of(transaction) + " millis=" + millis(now)
                + " steps=" + text;
    }

    private static long millis(long nanos) {
        return Duration.ofNanos(nanos).toMillis();
    }
}
