package dev.grapevine.peer.page;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.discovery.Discovery;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.peer.replication.BlockOrigin;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.privdata.PrivateDataExchange;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingCollection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The network as one of its peers sees it at one moment.
 *
 * @param self the peer that looks
 * @param peers itself, the living and those that have fallen silent
 */
public record NetworkView(PkiId self, List<Peer> peers, List<Channel> channels) {
    public NetworkView {
        peers = List.copyOf(peers);
        channels = List.copyOf(channels);
    }

    /** How a peer is, as far as this one can tell. */
    public enum State {
        ALIVE,
        SUSPECTED,
        GONE
    }

    /**
     * A peer.
     *
     * @param identity empty if it is not known, or not any more
     */
    public record Peer(NetworkMember member, Optional<ValidIdentity> identity, State state) {}

    /**
     * A joined channel.
     *
     * @param configuration the block with the configuration in force
     * @param leader the leader of our organisation there
     * @param orderer the ordering node that this peer reads from; empty if it does not
     * @param halted why the channel commits nothing more; empty while it commits
     * @param heights number of blocks of each peer that takes part
     * @param gone the peers that took part and have fallen silent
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
            Map<PkiId, Long> heights,
            List<PkiId> gone,
            Map<Long, BlockOrigin> origins,
            Map<PkiId, Long> handedOn,
            List<MissingCollection> missing,
            ChannelAgreement agreement,
            Optional<String> heapNeed) {
        /** A channel whose blocks fit the heap. */
        public Channel(
                ChannelId id,
                long configuration,
                Optional<PkiId> leader,
                Optional<String> orderer,
                Optional<String> halted,
                Map<PkiId, Long> heights,
                List<PkiId> gone,
                Map<Long, BlockOrigin> origins,
                Map<PkiId, Long> handedOn,
                List<MissingCollection> missing,
                ChannelAgreement agreement) {
            this(
                    id,
                    configuration,
                    leader,
                    orderer,
                    halted,
                    heights,
                    gone,
                    origins,
                    handedOn,
                    missing,
                    agreement,
                    Optional.empty());
        }

        public Channel {
            heights = Map.copyOf(heights);
            gone = List.copyOf(gone);
            origins = Map.copyOf(origins);
            handedOn = Map.copyOf(handedOn);
        }
    }

    /** Looks. On the node's loop. */
    public static NetworkView of(PeerNode node) {
        Discovery discovery = node.discovery();
        Map<PkiId, ValidIdentity> identities = new HashMap<>();
        node.identities().all().forEach(identity -> identities.put(identity.pkiId(), identity));
        List<Peer> peers = new ArrayList<>();
        peers.add(peer(discovery.self(), identities, State.ALIVE));
        discovery
                .alive()
                .forEach(member -> peers.add(peer(
                        member, identities, discovery.isSuspected(member.pkiId()) ? State.SUSPECTED : State.ALIVE)));
        List<NetworkMember> dead = discovery.dead();
        dead.forEach(member -> peers.add(peer(member, identities, State.GONE)));
        PkiId self = discovery.self().pkiId();
        return new NetworkView(
                self,
                peers,
                node.channels().stream()
                        .map(joined -> channel(joined, self, dead))
                        .toList());
    }

    private static Peer peer(NetworkMember member, Map<PkiId, ValidIdentity> identities, State state) {
        return new Peer(member, Optional.ofNullable(identities.get(member.pkiId())), state);
    }

    private static Channel channel(JoinedChannel joined, PkiId self, List<NetworkMember> dead) {
        Map<PkiId, Long> heights = new TreeMap<>();
        heights.put(self, joined.ledger().height());
        for (ChannelPeer peer : joined.peers()) {
            heights.put(peer.pkiId(), peer.ledgerHeight());
        }
        return new Channel(
                joined.id(),
                joined.settings().block(),
                joined.isLeader() ? Optional.of(self) : joined.leader(),
                joined.orderer(),
                joined.haltReason(),
                heights,
                dead.stream()
                        .map(NetworkMember::pkiId)
                        .filter(joined::wasLastSeenIn)
                        .toList(),
                joined.origins(),
                joined.handedOn(),
                joined.privateData().map(PrivateDataExchange::missing).orElse(List.of()),
                joined.agreement().report(),
                joined.heapNeed());
    }
}
