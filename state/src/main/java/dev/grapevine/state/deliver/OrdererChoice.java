package dev.grapevine.state.deliver;

import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Which ordering node to ask next: a random one, for balance, but rather not one that has failed, and least of all
 * one that sent a bad block or withheld a good one lately. With nothing better left, also those. Failed nodes are tried in turn.
 */
final class OrdererChoice {
    /** How long such a node is avoided. */
    static final Duration DISTRUST = Duration.ofMinutes(10);

    private final Map<String, Long> distrustedSince = new TreeMap<>();

    /** The addresses that have failed since a stream last worked, the longest ago first. */
    private final List<String> failed = new ArrayList<>();

    /** One of {@code endpoints}; empty only if there is none. */
    Optional<OrdererEndpoint> next(List<OrdererEndpoint> endpoints, long now, RandomGenerator random) {
        distrustedSince.values().removeIf(since -> now - since >= DISTRUST.toNanos());
        List<OrdererEndpoint> trusted = prefer(endpoints, one -> !distrustedSince.containsKey(one.address()));
        int oldest = trusted.stream()
                .mapToInt(one -> failed.indexOf(one.address()))
                .min()
                .orElse(-1);
        List<OrdererEndpoint> best = prefer(trusted, one -> failed.indexOf(one.address()) == oldest);
        return best.isEmpty() ? Optional.empty() : Optional.of(best.get(random.nextInt(best.size())));
    }

    private static List<OrdererEndpoint> prefer(List<OrdererEndpoint> from, Predicate<OrdererEndpoint> wish) {
        List<OrdererEndpoint> wished = from.stream().filter(wish).toList();
        return wished.isEmpty() ? from : wished;
    }

    /** Every ordering node that failed before this is as good as any. */
    void hasServed() {
        failed.clear();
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
