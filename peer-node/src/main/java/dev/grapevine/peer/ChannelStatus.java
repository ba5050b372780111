package dev.grapevine.peer;

import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.PublicApi;

/**
 * A peer's height and role in a channel.
 *
 * @param channel the channel's ID
 * @param height the number of the next block; all earlier blocks have been committed to disk
 * @param leader whether this peer pulls blocks from the ordering service for its organisation
 * @param configuration the sequence number of the current channel configuration
 */
@PublicApi
public record ChannelStatus(ChannelId channel, long height, boolean leader, long configuration) {
    static ChannelStatus of(JoinedChannel channel) {
        return new ChannelStatus(
                channel.id(),
                channel.ledger().height(),
                channel.isLeader(),
                channel.settings().sequence());
    }
}
