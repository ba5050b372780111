package dev.grapevine.state.deliver;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges from a deliver client's streams whether the ordering service serves this peer. An orderer sends nothing on an idle channel, so
 * a stream also counts as working if the orderer has been reached and does not end it. On the loop only.
 */
public final class OrdererReach {
    /** The time for a refusal to arrive. */
    static final Duration MARGIN = Duration.ofMillis(250);

    static final String NO_ORDERERS = "the channel configuration names no orderers";

    private final Scheduler scheduler;
    private final Duration connTimeout;
    private final Alarm survival;
    private final Map<String, String> lastFailures = new HashMap<>();
    private final LostOrderers lost;
    private List<OrdererEndpoint> orderers = List.of();
    private Runnable listener = () -> {};
    private boolean working;
    private Duration margin = MARGIN;
    private @Nullable Long reachedAt;
    private @Nullable Long lackingSince;

    OrdererReach(DeliverContext context, Duration connTimeout, Supplier<SeekRequest> request) {
        this.scheduler = context.scheduler();
        this.lost = new LostOrderers(context, connTimeout, request);
        this.connTimeout = connTimeout;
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

    /** Whether the client has been without a stream for longer than a change of the orderer takes, which may begin with the dial of a silent one. */
    public boolean isCutOff() {
        return isLostFor(connTimeout.plusSeconds(1))
                || (isLostFor(DialSchedule.ROUND) && orderers.stream().allMatch(this::hasFailed));
    }

    /** Whether an orderer that has served this client does not respond, although the client is not cut off. */
    public boolean hasLostOrderer() {
        return !isCutOff() && !lost.failures().isEmpty();
    }

    /** Names the last failure of each orderer while the client is cut off, or of those that it {@linkplain #hasLostOrderer has lost}. */
    public String failures() {
        if (hasLostOrderer()) {
            return String.join("; ", lost.failures());
        }
        return orderers.stream()
                .map(this::describe)
                .reduce((one, other) -> one + "; " + other)
                .orElse(NO_ORDERERS);
    }

    void setOrderers(List<OrdererEndpoint> configured) {
        orderers = configured;
        lost.retain(configured);
    }

    /** Checks an orderer that the client has left without a failure. */
    void doubt(OrdererEndpoint orderer) {
        lost.doubt(orderer);
    }

    void remember(OrdererEndpoint orderer, Failure failure) {
        lost.failed(orderer, failure);
        lastFailures.put(orderer.address(), failure.why().detail());
    }

    private boolean hasFailed(OrdererEndpoint orderer) {
        return lastFailures.containsKey(orderer.address());
    }

    /** Names an orderer with its last failure since a stream has worked. */
    private String describe(OrdererEndpoint orderer) {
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

    void served(Optional<OrdererEndpoint> source) {
        lastFailures.clear();
        lackingSince = null;
        change(true);
        source.ifPresent(lost::served);
    }

    /** A slow orderer may refuse after the margin. Its next stream must then last longer, or it would count as working again and again. */
    void failed() {
        if (reachedAt != null) {
            Duration lasted = Duration.ofNanos(scheduler.nanoTime() - reachedAt);
            margin = lasted.compareTo(connTimeout) < 0 ? MARGIN.plus(lasted.multipliedBy(2)) : MARGIN;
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
        lost.retain(List.of());
    }

    private void change(boolean now) {
        if (working != now) {
            working = now;
            scheduler.execute(listener);
        }
    }
}
