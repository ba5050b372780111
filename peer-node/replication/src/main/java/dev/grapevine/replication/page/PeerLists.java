package dev.grapevine.replication.page;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossipservice.replication.Departure;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.gossipservice.replication.SupplyReport;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds the lists of peers that {@code grapevine peers} and the status page render. On the loop only. */
public final class PeerLists {
    /** Ends the explanation of this peer's duty while labels are not in effect. {@code grapevine doctor} looks for its first three words. */
    public static final String NO_ZONE_COUNTS =
            "No zone counts, because blocks are gossiped to Go peers, or peer.gossip.extensions is false.";

    /** Shorter names come first, so that peer2 precedes peer10. */
    private static final Comparator<ListedPeer> ORDER = Comparator.comparing(ListedPeer::getOrganisation)
            .thenComparingInt(peer -> peer.getName().length())
            .thenComparing(ListedPeer::getName)
            .thenComparing(ListedPeer::getPkiId);

    /** The time that other peers get to report their heights. */
    private static final Duration RESPONSE_TIME = Duration.ofMillis(500);

    private final PeerNode node;
    private final List<Departure> departures;

    PeerLists(PeerNode node) {
        this.node = node;
        this.departures = node.departures().all();
    }

    /** Answers a query, after the peers that seem to lag have had a moment to correct that. */
    public static void ask(PeerNode node, Scheduler loop, PeerQuery query, Consumer<PeerList> client) {
        boolean waits = query.hasChannel() && refreshHeights(node, new ChannelId(query.getChannel()));
        loop.schedule(waits ? RESPONSE_TIME : Duration.ZERO, () -> client.accept(new PeerLists(node).answer(query)));
    }

    static boolean refreshHeights(PeerNode node, ChannelId channel) {
        return node.gossipChannel(channel).map(GossipChannel::refreshHeights).orElse(false);
    }

    /** A channel that this peer has left has no peers. */
    private PeerList answer(PeerQuery query) {
        return query.hasChannel()
                ? node.channel(new ChannelId(query.getChannel())).map(this::in).orElse(PeerList.getDefaultInstance())
                : all();
    }

    /** Lists the peers whatever their channels. */
    PeerList all() {
        List<ListedPeer.Builder> rows = new ArrayList<>();
        rows.add(live(node.membership().self())
                .setOrganisation(node.organisation().name()));
        for (NetworkMember member : node.membership().alive()) {
            rows.add(live(member)
                    .setOrganisation(node.identities()
                            .organisationOf(member.pkiId())
                            .map(MspId::name)
                            .orElse("")));
        }
        departures.forEach(departure -> rows.add(gone(departure)));
        return sorted(rows);
    }

    PeerList in(JoinedChannel channel) {
        List<ChannelPeer> peers = new ArrayList<>(channel.peers());
        peers.add(new ChannelPeer(
                node.membership().self(),
                node.organisation(),
                channel.ledger().height(),
                channel.ledger().first(),
                List.of()));
        long highest = peers.stream()
                .map(ChannelPeer::ledgerHeight)
                .max(Long::compareUnsigned)
                .orElseThrow();
        OrganisationSupply supply = new OrganisationSupply(
                channel,
                peers.stream().filter(this::isOurs).map(ChannelPeer::pkiId).toList());
        List<ListedPeer.Builder> rows = new ArrayList<>();
        for (ChannelPeer peer : peers) {
            ListedPeer.Builder row = live(peer.member())
                    .setOrganisation(peer.organisation().name())
                    .setHeight(peer.ledgerHeight())
                    .setLag(
                            peer.pkiId().equals(node.membership().self().pkiId())
                                    ? highest - peer.ledgerHeight()
                                    : channel.lagOf(peer, highest));
            if (isOurs(peer)) {
                row.setSupply(supply.of(peer.pkiId()));
            }
            if (peer.pkiId().equals(node.membership().self().pkiId())) {
                row.getSupplyBuilder()
                        .setDuty(channel.supply().report().duty().name())
                        .setExplanation(explain(channel));
            }
            rows.add(row);
        }
        for (Departure departure : departures) {
            if (departure.wasIn(channel)) {
                rows.add(gone(departure)
                        .setHeight(departure.announcedIn(channel.id()).getLedgerHeight()));
            }
        }
        return sorted(rows);
    }

    private String explain(JoinedChannel channel) {
        SupplyReport supply = channel.supply().report();
        String goPeers = supply.leavesOutGoPeers()
                ? " It pushes no blocks to Go peers, because peer.deliveryclient.blockGossipEnabled is not set to true."
                : "";
        boolean hasLabels = !node.membership().self().zone().isEmpty()
                || channel.peers().stream()
                        .anyMatch(peer -> isOurs(peer) && !peer.member().zone().isEmpty());
        String zones = hasLabels && !channel.gossip().zones().areInForce() ? " " + NO_ZONE_COUNTS : "";
        return supply.duty().describe() + "." + goPeers + zones;
    }

    /** The roles of other organisations are left out, because anti-entropy does not keep them current. */
    private boolean isOurs(ChannelPeer peer) {
        return peer.organisation().equals(node.organisation());
    }

    private ListedPeer.Builder live(NetworkMember member) {
        Optional<ValidIdentity> hidden =
                member.hasExternalEndpoint() ? Optional.empty() : node.identityOf(member.pkiId());
        return row(member)
                .setIdentity(hidden.map(ValidIdentity::serialized).orElse(ByteString.EMPTY))
                .setName(node.names().of(member.pkiId()))
                .setBlocksOnly(node.isBlocksOnly(member.pkiId()))
                .setState(
                        node.membership().isSuspected(member.pkiId())
                                ? ListedPeer.State.SUSPECTED
                                : ListedPeer.State.ALIVE);
    }

    private static ListedPeer.Builder gone(Departure departure) {
        ListedPeer.Builder row = row(departure.member())
                .setName(departure.name())
                .setOrganisation(departure.organisation().name())
                .setState(ListedPeer.State.GONE)
                .setReason(departure.reason());
        departure.time().ifPresent(time -> row.setSince(time.getEpochSecond()));
        return row;
    }

    private static ListedPeer.Builder row(NetworkMember member) {
        return ListedPeer.newBuilder()
                .setPkiId(member.pkiId().hex())
                .setExternalEndpoint(member.endpoint())
                .setInternalEndpoint(member.internalEndpoint())
                .setZone(member.zone())
                .setExtended(member.isExtended());
    }

    private static PeerList sorted(List<ListedPeer.Builder> rows) {
        return PeerList.newBuilder()
                .addAllPeers(rows.stream()
                        .map(ListedPeer.Builder::build)
                        .sorted(ORDER)
                        .toList())
                .build();
    }
}
