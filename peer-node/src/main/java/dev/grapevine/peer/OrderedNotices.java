package dev.grapevine.peer;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Tells channels that the gateway has had a transaction ordered. Each channel costs the loop one task in an interval. Safe from any thread. */
final class OrderedNotices implements Consumer<ChannelId> {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final Scheduler loop;
    private final Consumer<ChannelId> onLoop;

    /** The channels that have been told within the interval, each with whether another transaction has followed. */
    private final Map<ChannelId, Boolean> recent = new ConcurrentHashMap<>();

    OrderedNotices(Scheduler loop, Consumer<ChannelId> onLoop) {
        this.loop = loop;
        this.onLoop = onLoop;
    }

    @Override
    public void accept(ChannelId channel) {
        if (recent.put(channel, true) == null) {
            loop.execute(() -> tell(channel));
        }
    }

    private void tell(ChannelId channel) {
        if (!recent.remove(channel, false)) {
            recent.put(channel, false);
            loop.schedule(INTERVAL, () -> tell(channel));
            onLoop.accept(channel);
        }
    }
}
