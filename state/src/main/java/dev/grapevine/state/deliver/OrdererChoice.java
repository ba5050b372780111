package dev.grapevine.state.deliver;

import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the orderer to ask next. Orderers that have failed are tried last and in turn. Among the others, one that has lately sent a bad block or
 * withheld a good one comes last, and the lot decides for balance. No address is ever left out.
 */
final class OrdererChoice {
    /** How long such a node is avoided. */
    static final Duration DISTRUST = Duration.ofMinutes(10);

    private final Map<String, Long> distrustedSince = new TreeMap<>();
    /** The addresses that have failed since a stream last worked, the longest ago first. */
    private final List<String> failed = new ArrayList<>();
    /** This orderer gets a second dial before a distrusted one gets its first, because a proxy may have closed the stream. */
    private @Nullable OrdererEndpoint lastWorking;

    /** One of {@code endpoints}; empty only if there is none. */
    Optional<OrdererEndpoint> next(List<OrdererEndpoint> endpoints, long now, RandomGenerator random) {
        if (endpoints.isEmpty()) {
            return Optional.empty();
        }
        distrustedSince.values().removeIf(since -> now - since >= DISTRUST.toNanos());
        Comparator<OrdererEndpoint> order = Comparator.<OrdererEndpoint>comparingInt(
                        one -> failed.indexOf(one.address()))
                .thenComparingLong(one -> distrustedSince.getOrDefault(one.address(), Long.MIN_VALUE));
        OrdererEndpoint first = Collections.min(endpoints, order);
        OrdererEndpoint again = lastWorking;
        if (again != null && isDistrusted(first, now) && !isDistrusted(again, now) && endpoints.contains(again)) {
            lastWorking = null;
            return Optional.of(again);
        }
        List<OrdererEndpoint> best =
                endpoints.stream().filter(one -> order.compare(one, first) == 0).toList();
        return Optional.of(best.get(random.nextInt(best.size())));
    }

    boolean isDistrusted(OrdererEndpoint endpoint, long now) {
        Long since = distrustedSince.get(endpoint.address());
        return since != null && now - since < DISTRUST.toNanos();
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
        distrustedSince.put(endpoint.address(), now);
    }
}
