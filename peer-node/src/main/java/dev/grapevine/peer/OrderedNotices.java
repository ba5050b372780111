package dev.grapevine.peer;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.gateway.ordering.OrderedTransaction;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Tells channels that the gateway has had a transaction ordered. Each channel costs the loop one task in an interval. Safe from any thread. */
final class OrderedNotices implements Consumer<OrderedTransaction> {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final Scheduler loop;
    private final Consumer<OrderedTransaction> onLoop;

    /** The channels that have been told within the interval, each with the last transaction that has followed. */
    private final Map<ChannelId, Optional<OrderedTransaction>> recent = new ConcurrentHashMap<>();

    OrderedNotices(Scheduler loop, Consumer<OrderedTransaction> onLoop) {
        this.loop = loop;
        this.onLoop = onLoop;
    }

    @Override
    public void accept(OrderedTransaction ordered) {
        if (recent.put(ordered.channel(), Optional.of(ordered)) == null) {
            loop.execute(() -> tell(ordered.channel()));
        }
    }

    private void tell(ChannelId channel) {
        if (!recent.remove(channel, Optional.empty())) {
            Optional<OrderedTransaction> last = Objects.requireNonNull(recent.put(channel, Optional.empty()));
            loop.schedule(INTERVAL, () -> tell(channel));
            last.ifPresent(onLoop);
        }
    }
}
