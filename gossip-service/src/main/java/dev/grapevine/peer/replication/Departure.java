package dev.grapevine.peer.replication;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A peer that is offline.
 *
 * @param time when this peer noticed that; empty if it has not seen the other peer go
 * @param heights its last height in each channel in which it took part
 */
public record Departure(
        NetworkMember member,
        String name,
        MspId organisation,
        String reason,
        Optional<Instant> time,
        Map<ChannelId, Long> heights) {
    public Departure {
        heights = Map.copyOf(heights);
    }

    /** Whether it took part in a channel to which its organisation still belongs. */
    public boolean wasIn(JoinedChannel channel) {
        return heights.containsKey(channel.id())
                && channel.settings().organisations().containsKey(organisation);
    }
}
