package dev.grapevine.peer;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.Standing;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.jspecify.annotations.Nullable;

/** Tells the services which peers gossip knows of. Members that only replicate blocks serve no calls, so they are left out. */
record GossipedPeers(PeerNode node, LoopCalls loop, Executor services) implements VisiblePeers {

    @Override
    public CompletableFuture<List<VisiblePeer>> all() {
        return ask(() -> collect(peer -> !node.isBlocksOnly(peer), Map.of(), Properties.getDefaultInstance()));
    }

    @Override
    public CompletableFuture<List<VisiblePeer>> inChannel(ChannelId channel) {
        return ask(() -> node.gossipChannel(channel)
                .filter(joined -> !joined.hasLeft())
                .map(this::members)
                .orElse(List.of()));
    }

    @Override
    public CompletableFuture<Set<PkiId>> belonging(ChannelId channel, Set<PkiId> peers) {
        return ask(() -> node.channel(channel).stream()
                .flatMap(joined -> peers.stream().filter(peer -> node.belongsTo(joined, peer)))
                .collect(Collectors.toSet()));
    }

    private <T> CompletableFuture<T> ask(Supplier<T> onLoop) {
        return loop.ask(onLoop).thenApplyAsync(peers -> peers, services);
    }

    /** This peer is among them even while it is alone and has published nothing. */
    private List<VisiblePeer> members(GossipChannel channel) {
        Map<PkiId, SignedGossipMessage> infos = new HashMap<>();
        channel.wholePeers()
                .forEach(peer -> channel.stateInfoOf(peer.pkiId()).ifPresent(info -> infos.put(peer.pkiId(), info)));
        channel.ownStateInfo()
                .ifPresent(info -> infos.put(node.membership().self().pkiId(), info));
        return collect(infos::containsKey, infos, channel.ownProperties());
    }

    private List<VisiblePeer> collect(Predicate<PkiId> wanted, Map<PkiId, SignedGossipMessage> infos, Properties own) {
        Map<PkiId, ValidIdentity> identities = new HashMap<>();
        node.identities().all().forEach(identity -> identities.put(identity.pkiId(), identity));
        List<VisiblePeer> peers = new ArrayList<>();
        for (SignedGossipMessage alive : node.membership().aliveMessages()) {
            PkiId id = new PkiId(alive.message().getAliveMsg().getMembership().getPkiId());
            ValidIdentity identity = identities.get(id);
            if (identity != null && wanted.test(id)) {
                peers.add(describe(identity, alive, infos.get(id), own));
            }
        }
        return peers;
    }

    /** A client may be of another organisation, so the alive message goes without the endpoint that is only for ours. */
    private VisiblePeer describe(
            ValidIdentity identity, SignedGossipMessage alive, @Nullable SignedGossipMessage info, Properties own) {
        Peer.Builder signed = Peer.newBuilder()
                .setIdentity(identity.serialized())
                .setMembershipInfo(alive.withoutSecret().envelope());
        Properties properties = Properties.getDefaultInstance();
        if (info != null) {
            signed.setStateInfo(info.envelope());
            // Our own signed state info may lag behind while a remote key signs.
            boolean isOwn = identity.pkiId().equals(node.membership().self().pkiId());
            properties = isOwn ? own : info.message().getStateInfo().getProperties();
        }
        return new VisiblePeer(
                node.membership().lookup(identity.pkiId()).orElseGet(node.membership()::self),
                identity.mspId(),
                properties.getLedgerHeight(),
                properties.getChaincodesList(),
                signed.build(),
                Standing.of(properties).filter(Standing::isBetterAvoided).isPresent());
    }
}
