package dev.grapevine.peer;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.services.discovery.DiscoveryService;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.discovery.Peers;

/** The peers that this node sees, in the form service discovery gives them. Asks the loop and waits for it; not to be used on the loop. */
record VisiblePeers(PeerNode node, LoopCalls loop) implements DiscoveryService.Peers {
    @Override
    public PeerMembershipResult local() {
        return loop.await(() -> collect(peer -> Optional.of(Peer.newBuilder())));
    }

    @Override
    public PeerMembershipResult ofChannel(ChannelId channel) {
        return loop.await(() -> node.gossipChannel(channel)
                .filter(joined -> !joined.hasLeft())
                .map(this::inChannel)
                .orElseGet(PeerMembershipResult::getDefaultInstance));
    }

    /** Ourselves we show even while we are alone and have published nothing. */
    private PeerMembershipResult inChannel(GossipChannel channel) {
        Map<PkiId, SignedGossipMessage> visible = new HashMap<>();
        channel.peers()
                .forEach(peer -> channel.stateInfoOf(peer.pkiId()).ifPresent(info -> visible.put(peer.pkiId(), info)));
        visible.put(node.discovery().self().pkiId(), channel.ownStateInfo());
        return collect(peer -> Optional.ofNullable(visible.get(peer))
                .map(info -> Peer.newBuilder().setStateInfo(info.envelope())));
    }

    /** The caller may be of another organisation, so endpoints that are only for our own are left out. */
    private PeerMembershipResult collect(Function<PkiId, Optional<Peer.Builder>> begin) {
        Map<PkiId, ValidIdentity> identities = new TreeMap<>();
        node.identities().all().forEach(identity -> identities.put(identity.pkiId(), identity));
        Map<String, Peers.Builder> byOrganisation = new TreeMap<>();
        for (SignedGossipMessage alive : node.discovery().aliveMessages()) {
            PkiId peer = new PkiId(alive.message().getAliveMsg().getMembership().getPkiId());
            ValidIdentity identity = identities.get(peer);
            if (identity != null) {
                begin.apply(peer)
                        .ifPresent(builder -> byOrganisation
                                .computeIfAbsent(identity.mspId().name(), unknown -> Peers.newBuilder())
                                .addPeers(builder.setMembershipInfo(
                                                alive.withoutSecret().envelope())
                                        .setIdentity(identity.serialized())));
            }
        }
        PeerMembershipResult.Builder result = PeerMembershipResult.newBuilder();
        byOrganisation.forEach((organisation, peers) -> result.putPeersByOrg(organisation, peers.build()));
        return result.build();
    }
}
