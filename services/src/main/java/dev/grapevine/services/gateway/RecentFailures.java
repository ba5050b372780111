package dev.grapevine.services.gateway;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that were asked last in vain. One that hangs costs a call its whole patience, so others are asked before it for a while. Safe
 * from any thread.
 */
final class RecentFailures {
    private static final Logger log = LoggerFactory.getLogger(RecentFailures.class);
    private static final long MEMORY = Duration.ofMinutes(1).toNanos();

    private final Map<String, Long> times = new ConcurrentHashMap<>();

    /** @param why for the log, which hears of it once */
    void note(RemoteNode node, String why) {
        long now = System.nanoTime();
        times.values().removeIf(time -> now - time > MEMORY);
        if (times.put(node.address(), now) == null) {
            log.warn("{} of {} does not answer the gateway: {}", node.name(), node.organisation(), why);
        }
    }

    void forget(RemoteNode node) {
        times.remove(node.address());
    }

    private boolean has(RemoteNode node) {
        Long time = times.get(node.address());
        return time != null && System.nanoTime() - time <= MEMORY;
    }

    /** The same in the same order, but for those whose node has failed, which come last. */
    <T> List<T> last(List<T> all, Function<T, RemoteNode> node) {
        return all.stream()
                .sorted(Comparator.comparing(each -> has(node.apply(each))))
                .toList();
    }
}
