package dev.grapevine.peer.replication;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * A peer that is offline.
 *
 * @param time when this peer noticed that; empty if it has not seen the other peer go
 * @param announced its last height and chaincodes in each channel in which it took part
 */
public record Departure(
        NetworkMember member,
        String name,
        MspId organisation,
        String reason,
        Optional<Instant> time,
        Map<ChannelId, Properties> announced) {
    public Departure {
        announced = Map.copyOf(announced);
    }

    /** Returns empty properties for a channel in which it took no part. */
    public Properties announcedIn(ChannelId channel) {
        return announced.getOrDefault(channel, Properties.getDefaultInstance());
    }

    /** Whether it took part in a channel to which its organisation still belongs. */
    public boolean wasIn(JoinedChannel channel) {
        return announced.containsKey(channel.id())
                && channel.settings().organisations().containsKey(organisation);
    }
}
