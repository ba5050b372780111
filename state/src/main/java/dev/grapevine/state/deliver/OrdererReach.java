package dev.grapevine.state.deliver;

import dev.grapevine.proto.Printable;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Judges from a deliver client's streams whether the ordering service serves this peer. An orderer sends nothing on an idle channel, so
 * a stream also counts as working if the orderer has been reached and does not end it. On the loop only.
 */
public final class OrdererReach {
    /** The time for a refusal to arrive. */
    static final Duration MARGIN = Duration.ofMillis(250);

    private final Scheduler scheduler;
    private final Duration longestMargin;
    private final Alarm survival;
    private final Map<String, String> lastFailures = new HashMap<>();
    private Runnable listener = () -> {};
    private boolean working;
    private Duration margin = MARGIN;
    private @Nullable Long reachedAt;
    private @Nullable Long lackingSince;

    OrdererReach(Scheduler scheduler, Duration connTimeout) {
        this.scheduler = scheduler;
        this.longestMargin = connTimeout;
        this.survival = new Alarm(scheduler);
    }

    /** Sets the listener for changes of {@link #isWorking}. It runs in a task of its own, so it may stop the client. */
    public void onChange(Runnable changed) {
        listener = changed;
    }

    public boolean isWorking() {
        return working;
    }

    /** Whether the client is running and has been without a working stream for at least so long. */
    public boolean isLostFor(Duration time) {
        return lackingSince != null && scheduler.nanoTime() - lackingSince >= time.toNanos();
    }

    void remember(OrdererEndpoint orderer, String reason) {
        lastFailures.put(orderer.address(), reason);
    }

    boolean hasFailed(OrdererEndpoint orderer) {
        return lastFailures.containsKey(orderer.address());
    }

    /** Names an orderer with its last failure since a stream has worked. */
    String describe(OrdererEndpoint orderer) {
        return describe(orderer, lastFailures.getOrDefault(orderer.address(), "no response so far"));
    }

    static String describe(OrdererEndpoint orderer, String reason) {
        return reason.contains(orderer.address()) ? reason : Printable.of(orderer.address()) + ": " + reason;
    }

    void started() {
        lackingSince = scheduler.nanoTime();
    }

    /** Runs {@code survived} unless the stream is closed within the margin. */
    void reached(Runnable survived) {
        reachedAt = scheduler.nanoTime();
        survival.set(margin, survived);
    }

    void served() {
        lastFailures.clear();
        lackingSince = null;
        change(true);
    }

    /** A slow orderer may refuse after the margin. Its next stream must then last longer, or it would count as working again and again. */
    void failed() {
        if (reachedAt != null) {
            Duration lasted = Duration.ofNanos(scheduler.nanoTime() - reachedAt);
            margin = lasted.compareTo(longestMargin) < 0 ? MARGIN.plus(lasted.multipliedBy(2)) : MARGIN;
        }
        if (working) {
            started();
        }
        change(false);
    }

    void closed() {
        survival.cancel();
        reachedAt = null;
    }

    void stopped() {
        lastFailures.clear();
        working = false;
        lackingSince = null;
    }

    private void change(boolean now) {
        if (working != now) {
            working = now;
            scheduler.execute(listener);
        }
    }
}
