package dev.grapevine.gossipservice.replication;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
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
    /** No memory budget counts these records, and each can last for a day. */
    private static final int MAX_CHAINCODES = 1_000;

    public Departure {
        announced = Map.copyOf(Maps.transformValues(announced, Departure::shortened));
    }

    private static Properties shortened(Properties properties) {
        return Properties.newBuilder()
                .setLedgerHeight(properties.getLedgerHeight())
                .addAllChaincodes(Iterables.limit(properties.getChaincodesList(), MAX_CHAINCODES))
                .build();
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
