package dev.grapevine.state.deliver;

import dev.grapevine.base.time.Backoff;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the orderer to ask next. Orderers that have failed are tried last and in turn. Among the others, one that has lately sent a bad block or
 * withheld a good one comes last, and the lot decides for balance. Blocks come from near orderers, and headers from any. No address is ever left out.
 *
 * <p>The peer does not move a working stream to an orderer for ten minutes after that orderer has sent an invalid block
 * or withheld a block. This time doubles with each further offence, up to a day.
 */
final class OrdererChoice {
    /** How long such a node is avoided. */
    static final Duration DISTRUST = Duration.ofMinutes(10);

    /** The time for which no working stream is given up for such a node. It grows, or a node that withholds blocks would get every stream back. */
    private static final Backoff PROBATION = Backoff.doubling(DISTRUST, Duration.ofDays(1));

    /** A node's offences are forgotten after this time without another one. */
    private static final Duration MEMORY = Duration.ofDays(2);

    private record Offences(int count, long lastAt) {}

    private final Map<String, Offences> offences = new TreeMap<>();
    /** The addresses that have failed since a stream last worked, the longest ago first. */
    private final List<String> failed = new ArrayList<>();
    /** This orderer gets a second dial before a distrusted one gets its first, because a proxy may have closed the stream. */
    private @Nullable OrdererEndpoint lastWorking;

    /** One of {@code endpoints}; empty only if there is none. */
    Optional<OrdererEndpoint> next(List<OrdererEndpoint> endpoints, long now, RandomGenerator random) {
        return next(endpoints, UnaryOperator.identity(), now, random);
    }

    /** @param preferred narrows the orderers among which the lot decides, and leaves at least one */
    Optional<OrdererEndpoint> next(
            List<OrdererEndpoint> endpoints,
            UnaryOperator<List<OrdererEndpoint>> preferred,
            long now,
            RandomGenerator random) {
        if (endpoints.isEmpty()) {
            return Optional.empty();
        }
        offences.values().removeIf(of -> now - of.lastAt() >= MEMORY.toNanos());
        Comparator<OrdererEndpoint> order = Comparator.<OrdererEndpoint>comparingInt(
                        one -> failed.indexOf(one.address()))
                .thenComparingLong(one -> distrustedSince(one, now).orElse(Long.MIN_VALUE));
        OrdererEndpoint first = Collections.min(endpoints, order);
        OrdererEndpoint again = lastWorking;
        if (again != null && isDistrusted(first, now) && !isDistrusted(again, now) && endpoints.contains(again)) {
            lastWorking = null;
            return Optional.of(again);
        }
        List<OrdererEndpoint> best = preferred.apply(
                endpoints.stream().filter(one -> order.compare(one, first) == 0).toList());
        return Optional.of(best.get(random.nextInt(best.size())));
    }

    boolean isDistrusted(OrdererEndpoint endpoint, long now) {
        return distrustedSince(endpoint, now).isPresent();
    }

    private Optional<Long> distrustedSince(OrdererEndpoint endpoint, long now) {
        return Optional.ofNullable(offences.get(endpoint.address()))
                .map(Offences::lastAt)
                .filter(since -> now - since < DISTRUST.toNanos());
    }

    /** Whether a working stream may be given up for this orderer. */
    boolean isForgiven(OrdererEndpoint endpoint, long now) {
        Offences of = offences.get(endpoint.address());
        return of == null || now - of.lastAt() >= PROBATION.after(of.count()).toNanos();
    }

    /** Every ordering node that failed before this is as good as any. */
    void hasServed(OrdererEndpoint endpoint) {
        failed.clear();
        lastWorking = endpoint;
    }

    void hasFailed(OrdererEndpoint endpoint) {
        failed.remove(endpoint.address());
        failed.add(endpoint.address());
    }

    /** The node has sent forged blocks or withheld real ones. */
    void distrust(OrdererEndpoint endpoint, long now) {
        int more = isDistrusted(endpoint, now) ? 0 : 1;
        offences.merge(endpoint.address(), new Offences(1, now), (old, one) -> new Offences(old.count() + more, now));
    }
}
