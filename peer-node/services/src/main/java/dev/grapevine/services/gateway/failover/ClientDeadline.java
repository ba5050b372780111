package dev.grapevine.services.gateway.failover;

import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Divides the time that the client of the current gRPC context has left. */
public final class ClientDeadline {
    /** A client cannot make a healthy node look late by choosing a tiny deadline. */
    private static final Duration EARLIEST_OVERDUE = Duration.ofSeconds(1);

    /** The time in which an error must still reach the client, to whom it says more than an expired deadline. */
    private static final Duration RESERVE = Duration.ofMillis(500);

    private ClientDeadline() {}

    public static boolean isSet() {
        return Context.current().getDeadline() != null;
    }

    /** Returns the time after which a call with this timeout is overdue, which leaves as much time for another node. */
    public static Duration overdue(Duration timeout) {
        return Collections.max(
                List.of(EARLIEST_OVERDUE, left(timeout, Duration.ZERO).dividedBy(2)));
    }

    /** Returns how long the gateway may wait before it reports a failure. The result may be negative. */
    public static Duration spare(Duration most) {
        return left(most, RESERVE);
    }

    /** Whether the client will wait for longer than this. */
    public static boolean exceeds(Duration time) {
        return left(time.plusNanos(1), Duration.ZERO).compareTo(time) > 0;
    }

    private static Duration left(Duration most, Duration reserve) {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null
                ? most
                : Duration.ofNanos(
                        Math.min(most.toNanos(), deadline.timeRemaining(TimeUnit.NANOSECONDS) - reserve.toNanos()));
    }
}
