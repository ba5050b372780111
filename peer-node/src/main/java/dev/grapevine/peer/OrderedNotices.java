package dev.grapevine.peer;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;

/** Tells channels that the gateway has had a transaction ordered. Each channel costs the loop one task in an interval. Safe from any thread. */
final class OrderedNotices implements ObjLongConsumer<ChannelId> {
    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final long NONE = -1;

    private final Scheduler loop;
    private final ObjLongConsumer<ChannelId> onLoop;

    /** The channels that have been told within the interval, each with the height at a submission that has followed. */
    private final Map<ChannelId, Long> recent = new ConcurrentHashMap<>();

    OrderedNotices(Scheduler loop, ObjLongConsumer<ChannelId> onLoop) {
        this.loop = loop;
        this.onLoop = onLoop;
    }

    @Override
    public void accept(ChannelId channel, long height) {
        if (recent.put(channel, height) == null) {
            loop.execute(() -> tell(channel));
        }
    }

    private void tell(ChannelId channel) {
        if (!recent.remove(channel, NONE)) {
            long height = Objects.requireNonNull(recent.put(channel, NONE));
            loop.schedule(INTERVAL, () -> tell(channel));
            onLoop.accept(channel, height);
        }
    }
}
