package dev.grapevine.chaincode.proposal;

import dev.grapevine.proto.ChannelId;
import java.util.Collection;
import java.util.Optional;

/** The channels that a peer has open. Safe from any thread. */
public interface JoinedChannels {
    /** The channel that a client names. If the peer is in that channel and cannot open it, this may throw what the client is to get. */
    Optional<? extends EndorsingChannel> find(String name);

    /** Empty for any channel that is not open. */
    default Optional<? extends EndorsingChannel> find(ChannelId channel) {
        return find(channel.name());
    }

    Collection<? extends EndorsingChannel> all();

    /** Channels that never change. */
    static JoinedChannels of(Collection<? extends EndorsingChannel> channels) {
        return new JoinedChannels() {
            @Override
            public Optional<? extends EndorsingChannel> find(String name) {
                return channels.stream()
                        .filter(channel -> channel.name().equals(name))
                        .findFirst();
            }

            @Override
            public Collection<? extends EndorsingChannel> all() {
                return channels;
            }
        };
    }
}
