package dev.grapevine.services.gateway.failover;

import dev.grapevine.base.Printable;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes whose last call has failed. A node that hangs costs a call its whole timeout, so other nodes are asked first for a while. Safe
 * from any thread.
 */
public final class RecentFailures {
    private static final Logger log = LoggerFactory.getLogger(RecentFailures.class);
    private static final long MEMORY = Duration.ofMinutes(1).toNanos();

    private final Map<String, Long> times = new ConcurrentHashMap<>();
    private final GatewayClock clock;

    RecentFailures(GatewayClock clock) {
        this.clock = clock;
    }

    /** Notes a failure. The log names its cause once. */
    public void note(RemoteNode node, String why) {
        if (isNew(node.address())) {
            log.warn(
                    "The gateway got no response: node={} organisation={} reason={}",
                    node.name(),
                    node.organisation(),
                    why);
        }
    }

    /** Notes that a node responds, but does not serve a channel. It keeps its place in other channels. */
    public void noteRefusal(RemoteNode node, String channel, String why) {
        if (isNew(inChannel(node, channel))) {
            log.warn(
                    "An orderer does not take transactions: node={} organisation={} channel={} reason={}",
                    node.name(),
                    node.organisation(),
                    channel,
                    Printable.of(why));
        }
    }

    /** Returns the name under which {@link #last} and {@link #forget} know a node's refusals. */
    public static String inChannel(RemoteNode node, String channel) {
        return node.address() + " " + channel;
    }

    private boolean isNew(String name) {
        long now = clock.nanoTime();
        times.values().removeIf(time -> now - time > MEMORY);
        return times.put(name, now) == null;
    }

    public void forget(String address) {
        times.remove(address);
    }

    private boolean has(String address) {
        Long time = times.get(address);
        return time != null && clock.nanoTime() - time <= MEMORY;
    }

    /** Moves the nodes that have failed to the end, and keeps the order otherwise. */
    public <T> List<T> last(List<T> all, Function<T, String> address) {
        return all.stream()
                .sorted(Comparator.comparing(each -> has(address.apply(each))))
                .toList();
    }
}
