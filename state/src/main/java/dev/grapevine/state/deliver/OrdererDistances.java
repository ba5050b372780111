package dev.grapevine.state.deliver;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures how far the orderers are, for all channels of a node. Load only lengthens a round trip, so an orderer's distance is the shortest of its
 * last five. An orderer that misses a measurement has no distance. On the loop only.
 */
public final class OrdererDistances {
    /** An orderer is near if its distance exceeds the shortest one by at most this time. */
    private static final Duration NEAR = Duration.ofMillis(25);

    /** The least time between two measurements. It grows while the orderer responds, because a v3 orderer logs the end of each connection. */
    private static final Backoff PERIOD = Backoff.doubling(Duration.ofMinutes(1), Duration.ofDays(1));

    private static final int SAMPLES = 5;
    private static final int MOST_ORDERERS = 1024;

    private static final class Measurements {
        final Deque<Duration> roundTrips = new ArrayDeque<>();
        boolean isRunning;
        int responsesInARow;

        @Nullable
        Long begunAt;

        void note(Optional<Duration> roundTrip) {
            isRunning = false;
            responsesInARow = roundTrip.isPresent() ? responsesInARow + 1 : 0;
            roundTrip.ifPresentOrElse(roundTrips::addLast, roundTrips::clear);
            if (roundTrips.size() > SAMPLES) {
                roundTrips.removeFirst();
            }
        }
    }

    private final Scheduler scheduler;
    private final OrdererStream.Source source;
    private final Map<OrdererEndpoint, Measurements> known = BoundedMap.ofLastPut(MOST_ORDERERS);

    public OrdererDistances(Scheduler scheduler, OrdererStream.Source source) {
        this.scheduler = scheduler;
        this.source = source;
    }

    /** Begins a measurement, unless the last one is recent. */
    void measure(OrdererEndpoint orderer) {
        Measurements of = known.computeIfAbsent(orderer, any -> new Measurements());
        long now = scheduler.nanoTime();
        Duration period = PERIOD.after(Math.max(1, of.responsesInARow));
        if (of.begunAt == null || now - of.begunAt >= period.toNanos()) {
            of.begunAt = now;
            of.isRunning = true;
            source.measure(orderer, of::note);
        }
    }

    boolean isMeasuring(OrdererEndpoint orderer) {
        return measurements(orderer).filter(of -> of.isRunning).isPresent();
    }

    void streamFailed(OrdererEndpoint orderer) {
        measurements(orderer).ifPresent(of -> of.responsesInARow = 0);
    }

    /** Whether the orderer has responded to its last measurement, and no stream from it has failed since. */
    boolean responds(OrdererEndpoint orderer) {
        return measurements(orderer).filter(of -> of.responsesInARow > 0).isPresent();
    }

    /** Whether the orderer has missed its last measurement, and no further one is running. */
    boolean hasMissed(OrdererEndpoint orderer) {
        return measurements(orderer)
                .filter(of -> !of.isRunning && of.roundTrips.isEmpty())
                .isPresent();
    }

    Optional<Duration> of(OrdererEndpoint orderer) {
        return measurements(orderer).flatMap(of -> of.roundTrips.stream().min(Comparator.naturalOrder()));
    }

    /** Whether the last round trip was so short that the orderer is near, wherever the others are. */
    boolean isLocal(OrdererEndpoint orderer) {
        return measurements(orderer)
                .filter(of -> of.responsesInARow > 0)
                .map(of -> of.roundTrips.getLast())
                .filter(last -> last.compareTo(NEAR) <= 0)
                .isPresent();
    }

    /** Returns the near ones among these orderers, and those without a distance. */
    List<OrdererEndpoint> withoutFar(List<OrdererEndpoint> orderers) {
        Duration limit = orderers.stream()
                .flatMap(orderer -> of(orderer).stream())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(NEAR);
        return orderers.stream()
                .filter(orderer -> of(orderer).orElse(Duration.ZERO).compareTo(limit) <= 0)
                .toList();
    }

    private Optional<Measurements> measurements(OrdererEndpoint orderer) {
        return Optional.ofNullable(known.get(orderer));
    }
}
