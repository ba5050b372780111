package dev.grapevine.gossipservice.replication;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.supply.Duty;
import dev.grapevine.gossipservice.supply.SupplyState;
import java.util.List;
import java.util.Optional;

/**
 * Tells the status page and the health checks how a channel gets its new blocks at one moment.
 *
 * @param duty whether this peer pulls new blocks, and why
 * @param source the orderer or the peer on which this peer depends for new blocks
 * @param doubt why the organisation may be missing blocks, although this peer does not report a lost stream
 * @param ordererFailures the last failure of each orderer that this peer does not reach
 * @param stragglers the Go peers of this organisation that stay behind this peer
 * @param leavesOutGoPeers whether the organisation has Go peers to which this peer, by its settings, pushes no blocks
 */
public record SupplyReport(
        SupplyState state,
        Duty duty,
        Optional<String> source,
        Optional<String> doubt,
        String ordererFailures,
        List<ChannelPeer> stragglers,
        boolean leavesOutGoPeers) {}
