package dev.grapevine.services.gateway.failover;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Estimates how far away nodes are from their fastest response within a minute. Safe from any thread. */
public final class ResponseTimes {
    private static final long MEMORY = Duration.ofMinutes(1).toNanos();

    /** Nodes that respond within this time count as equally near, so that they share the load. */
    private static final long NEAR = Duration.ofMillis(25).toNanos();

    /** The first responses include a handshake or a chaincode's start. */
    private static final int LEAST_SAMPLES = 5;

    private record Samples(long since, int count, long fastest) {}

    private final LongSupplier clock;
    private final Supplier<Random> random;
    private final Map<String, Samples> byAddress = new ConcurrentHashMap<>();

    ResponseTimes(LongSupplier clock, Supplier<Random> random) {
        this.clock = clock;
        this.random = random;
    }

    /** Notes that a node has responded to a request that was sent at the given time. */
    public void note(RemoteNode node, long sentAt) {
        long now = clock.getAsLong();
        Samples merged = byAddress.merge(
                node.address(),
                new Samples(now, 1, now - sentAt),
                (old, one) -> isExpired(old)
                        ? one
                        : new Samples(old.since(), old.count() + 1, Math.min(old.fastest(), one.fastest())));
        if (merged.count() == 1) {
            byAddress.values().removeIf(this::isExpired);
        }
    }

    private boolean isExpired(Samples samples) {
        return clock.getAsLong() - samples.since() > MEMORY;
    }

    /** Each doubling of the time adds one. An unknown node counts as near, so that it gets measured. */
    private int distance(String address) {
        Samples samples = byAddress.get(address);
        return samples == null || samples.count() < LEAST_SAMPLES || isExpired(samples)
                ? 0
                : Long.SIZE - Long.numberOfLeadingZeros(samples.fastest() / NEAR);
    }

    /** Returns the response time of the farthest of these nodes, or zero if none has responded lately. */
    public Duration farthest(List<RemoteNode> nodes) {
        return Duration.ofNanos(nodes.stream()
                .map(node -> byAddress.get(node.address()))
                .filter(samples -> samples != null && !isExpired(samples))
                .mapToLong(Samples::fastest)
                .max()
                .orElse(0));
    }

    /** Sorts nodes by their distance, and equally near ones at random. */
    public <T> void sort(List<T> nodes, Function<T, String> address) {
        Map<String, Integer> distances = new HashMap<>();
        Collections.shuffle(nodes, random.get());
        nodes.sort(Comparator.comparing(node -> distances.computeIfAbsent(address.apply(node), this::distance)));
    }
}
