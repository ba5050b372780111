package dev.grapevine.replication.validating;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossipservice.replication.ChannelContext;
import dev.grapevine.gossipservice.replication.CollectionPeers;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.proto.PkiId;
import dev.grapevine.replication.privdata.PrivateDataContext;
import dev.grapevine.replication.privdata.PrivateDataExchange;
import dev.grapevine.state.BlockAttachments;
import dev.grapevine.state.BlockPipeline;
import java.util.List;
import java.util.function.Consumer;

/** Connects a channel's exchange of private data to its gossip, its blocks and its state transfer. */
record PrivateDataWiring(PrivateDataExchange exchange) implements BlockAttachments {

    static PrivateDataWiring of(ChannelContext channel, PrivateLedger ledger) {
        NodePorts ports = channel.ports();
        GossipChannel gossip = channel.gossip();
        BlockPipeline blocks = channel.blocks();
        PrivateDataContext context = new PrivateDataContext(
                gossip.id(),
                ports.scheduler(),
                ports.workers(),
                ports.crypto(),
                channel.waiting(),
                ports.meters(),
                ports.rejections());
        PrivateDataExchange exchange =
                new PrivateDataExchange(context, channel.settings(), ledger, new CollectionPeers(gossip, ports));
        gossip.onPrivateData(exchange::handle);
        blocks.onVerified((source, block) -> exchange.verified(block));
        blocks.onCommit(block -> {
            exchange.committed(block.number());
            if (block.isConfig()) {
                exchange.configurationApplied();
            }
        });
        return new PrivateDataWiring(exchange);
    }

    @Override
    public void read(PkiId peer, long first, int count, long maxBytes, Consumer<List<List<ByteString>>> done) {
        exchange.attachments(peer, first, count, maxBytes, done);
    }

    @Override
    public void received(PkiId peer, VerifiedBlock block, List<ByteString> attached) {
        exchange.verified(block, attached, peer);
    }
}
