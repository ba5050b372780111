package dev.grapevine.comm.grpc.admission;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Divides disk space among requests. When it is full, the oldest request of a host that holds more than half is evicted, or else the oldest of
 * all. Evicting the largest would let many stalled requests of medium size lock out a large one. Safe from any thread.
 *
 * @param <T> a request
 */
final class SpoolQuota<T> {
    private static final class Holding {
        final String host;
        final LongConsumer evict;
        long bytes;
        boolean pinned;

        Holding(String host, LongConsumer evict) {
            this.host = host;
            this.evict = evict;
        }
    }

    private final Map<T, Holding> held = new LinkedHashMap<>();
    private long total;

    /** @param evict is told the limit if the request is evicted */
    synchronized void enter(T request, String host, LongConsumer evict) {
        held.put(request, new Holding(host, evict));
    }

    /** Protects a complete request from eviction; false if it has been evicted already. */
    synchronized boolean pin(T request) {
        Holding holding = held.get(request);
        if (holding != null) {
            holding.pinned = true;
        }
        return holding != null;
    }

    synchronized void leave(T request) {
        Holding holding = held.remove(request);
        total -= holding == null ? 0 : holding.bytes;
    }

    synchronized long total() {
        return total;
    }

    /** Charges a request for more bytes, and evicts requests until the limit is kept. This request may be one of them. */
    void charge(T request, long bytes, long limit) {
        List<Holding> evicted = new ArrayList<>();
        synchronized (this) {
            Holding holding = held.get(request);
            if (holding != null) {
                holding.bytes += bytes;
                total += bytes;
            }
            for (Optional<Map.Entry<T, Holding>> next = victim(limit); next.isPresent(); next = victim(limit)) {
                evicted.add(next.get().getValue());
                leave(next.get().getKey());
            }
        }
        evicted.forEach(holding -> holding.evict.accept(limit));
    }

    private Optional<Map.Entry<T, Holding>> victim(long limit) {
        if (total <= limit) {
            return Optional.empty();
        }
        Map<String, Long> byHost = new HashMap<>();
        held.values().forEach(holding -> byHost.merge(holding.host, holding.bytes, Long::sum));
        List<Map.Entry<T, Holding>> candidates = held.entrySet().stream()
                .filter(entry -> entry.getValue().bytes > 0 && !entry.getValue().pinned)
                .toList();
        return candidates.stream()
                .filter(entry -> byHost.getOrDefault(entry.getValue().host, 0L) > total / 2)
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }
}
