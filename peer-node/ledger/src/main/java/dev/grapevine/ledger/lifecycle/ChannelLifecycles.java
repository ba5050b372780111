package dev.grapevine.ledger.lifecycle;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** The lifecycles of a peer's channels. All methods are thread-safe, and none blocks. */
public final class ChannelLifecycles {
    private final Map<ChannelId, ChannelLifecycle> channels = new ConcurrentSkipListMap<>();
    private final Meters meters;
    private final Function<ChannelId, Phase> stored;

    /** @param stored reads the phase that a channel's files give it */
    public ChannelLifecycles(Meters meters, Function<ChannelId, Phase> stored) {
        this.meters = meters;
        this.stored = stored;
    }

    /** Returns a channel's lifecycle, which is kept from then on. Use {@link #find} for a name that a client has sent. */
    public ChannelLifecycle of(ChannelId channel) {
        return channels.computeIfAbsent(channel, id -> new ChannelLifecycle(id, meters, () -> stored.apply(id)));
    }

    public Optional<ChannelLifecycle> find(ChannelId channel) {
        return Optional.ofNullable(channels.get(channel));
    }

    /** The conditions of all channels that the peer is expected to serve, sorted by channel. */
    public List<ActiveCondition> conditions() {
        return channels.values().stream()
                .filter(ChannelLifecycle::isExpectedToServe)
                .flatMap(channel -> channel.conditions().active())
                .toList();
    }

    /** The channels in which a condition holds, with its detail. */
    public List<ActiveCondition> with(Condition condition) {
        return conditions().stream()
                .filter(active -> active.condition() == condition)
                .toList();
    }

    /** As {@link ChannelLifecycle#publish}, for all channels. */
    public void publish() {
        channels.values().forEach(ChannelLifecycle::publish);
    }

    /** Clears the conditions and their metrics, after all ledgers have been closed. */
    public void close() {
        channels.values().forEach(ChannelLifecycle::close);
    }
}
