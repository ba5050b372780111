package dev.grapevine.gossipservice;

import dev.grapevine.gossipservice.assembly.ChannelParts;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.Listeners;
import dev.grapevine.proto.ChannelId;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reports one value of a channel, and then its changes, also after the channel is joined again. It runs on the event loop. */
final class ChannelValueWatch<V> {
    private final ChannelId id;
    private final Function<JoinedChannel, Listeners<V>> changes;
    private final Function<Optional<JoinedChannel>, Optional<V>> current;
    private final Consumer<V> listener;
    private final Consumer<V> onChange = this::report;
    private Consumer<ChannelId> onChannel = channel -> {};
    private Optional<Listeners<V>> source = Optional.empty();
    private Optional<V> reported = Optional.empty();

    /** @param current reads the value, and gets nothing while the channel is not joined */
    ChannelValueWatch(
            ChannelId id,
            Function<JoinedChannel, Listeners<V>> changes,
            Function<Optional<JoinedChannel>, Optional<V>> current,
            Consumer<V> listener) {
        this.id = id;
        this.changes = changes;
        this.current = current;
        this.listener = listener;
    }

    void attach(ChannelParts parts) {
        onChannel = channel -> {
            if (channel.equals(id)) {
                follow(parts.member().channel(id));
            }
        };
        parts.member().addChannelListener(onChannel);
        onChannel.accept(id);
    }

    void detach(ChannelParts parts) {
        parts.member().removeChannelListener(onChannel);
        source.ifPresent(all -> all.remove(onChange));
    }

    private void follow(Optional<JoinedChannel> channel) {
        source.ifPresent(all -> all.remove(onChange));
        source = channel.map(changes);
        source.ifPresent(all -> all.add(onChange));
        current.apply(channel).ifPresent(onChange);
    }

    private void report(V value) {
        if (!reported.equals(Optional.of(value))) {
            reported = Optional.of(value);
            listener.accept(value);
        }
    }
}
