package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.Ledger;
import java.util.function.Supplier;

/**
 * The parts of a channel that its {@link ChannelExtension} works with.
 *
 * @param waiting the memory of all channels for blocks and data that wait
 * @param configuration returns the configuration in force
 */
public record ChannelContext(
        NodePorts ports,
        SettingValues settings,
        SharedBytes waiting,
        GossipChannel gossip,
        BlockPipeline blocks,
        Ledger ledger,
        Supplier<ChannelSettings> configuration) {}
