package dev.grapevine.replication.page;

import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.replication.privdata.PrivateDataExchange;
import dev.grapevine.replication.validating.ValidatingChannel;
import dev.grapevine.state.Ledger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The network as one of its peers sees it at one moment.
 *
 * @param self the peer that looks
 * @param peers itself, the living and those that have fallen silent
 */
public record NetworkView(PkiId self, PeerList peers, List<Channel> channels) {
    public NetworkView {
        channels = List.copyOf(channels);
    }

    /**
     * A joined channel.
     *
     * @param configuration the block with the configuration in force
     * @param leader the leader of our organisation there
     * @param orderer the ordering node that this peer reads from; empty if it does not
     * @param halted why the channel commits nothing more; empty while it commits
     * @param members the peers that take part, or did until they went offline
     * @param origins who has brought the newest blocks, by their numbers
     * @param handedOn the newest block that this peer has handed to each other one
     * @param missing the collections that lack private data
     * @param agreement how this peer's validation results compare with other peers'
     * @param heapNeed which heap the channel's largest blocks need; empty if the present heap is enough
     */
    public record Channel(
            ChannelId id,
            long configuration,
            Optional<PkiId> leader,
            Optional<String> orderer,
            Optional<String> halted,
            PeerList members,
            Map<Long, Ledger.Arrival> origins,
            Map<PkiId, Long> handedOn,
            List<MissingCollection> missing,
            ChannelAgreement agreement,
            Optional<String> heapNeed) {
        public Channel {
            origins = Map.copyOf(origins);
            handedOn = Map.copyOf(handedOn);
        }
    }

    /** Looks, and asks for the heights that the next look will show. On the node's loop. */
    public static NetworkView of(PeerNode node) {
        node.channels().forEach(joined -> PeerLists.refreshHeights(node, joined.id()));
        PeerLists lists = new PeerLists(node);
        PkiId self = node.membership().self().pkiId();
        return new NetworkView(
                self,
                lists.all(),
                node.channels().stream()
                        .map(joined -> channel(joined, self, lists.in(joined)))
                        .toList());
    }

    private static Channel channel(JoinedChannel joined, PkiId self, PeerList members) {
        return new Channel(
                joined.id(),
                joined.settings().block(),
                joined.isLeader() ? Optional.of(self) : joined.leader(),
                joined.supply().orderer(),
                joined.blocks().haltReason(),
                members,
                joined.blocks().newestArrivals(),
                joined.gossip().handedOn(),
                ValidatingChannel.of(joined)
                        .privateData()
                        .map(PrivateDataExchange::missing)
                        .orElse(List.of()),
                ValidatingChannel.of(joined).agreement().report(),
                joined.heapNeed());
    }
}
