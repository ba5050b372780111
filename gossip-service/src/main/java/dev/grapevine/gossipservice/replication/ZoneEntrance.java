package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.Standing;
import dev.grapevine.channel.SupplyRoles;
import dev.grapevine.discovery.KnownMembers;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * One peer of each zone is its entrance: a supplier if there is one, and otherwise the first sound peer by PKI-ID. The entrances tell each other their
 * heights, request the blocks that no stream of their own brings, and pass them on. On the loop only.
 */
final class ZoneEntrance {
    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(2);

    /** A peer notices that its zone lags only once it hears a greater height, and ordinary state info takes several times as long. */
    private static final Duration BETWEEN_REPORTS = Duration.ofMillis(750);

    private static final int HEARERS = 5;

    /** These announced facts rank a peer as an entrance. A peer without an external endpoint cannot get blocks from other organisations. */
    record Contender(PkiId pkiId, boolean hasReliableStream, boolean supplies, boolean isSound, boolean isExternal) {
        static final Comparator<Contender> BEST_FIRST = Comparator.comparing(Contender::hasReliableStream)
                .thenComparing(Contender::supplies)
                .thenComparing(Contender::isSound)
                .thenComparing(Contender::isExternal)
                .reversed()
                .thenComparing(Contender::pkiId);
    }

    private final GossipChannel channel;
    private final KnownMembers membership;
    private final Scheduler scheduler;
    private final NetworkMember self;
    private List<PkiId> told = List.of();
    private long toldHeight;
    private long reportedHeight;
    private long nextReport;
    private long nextQuestion;

    ZoneEntrance(GossipChannel channel, KnownMembers membership, Scheduler scheduler) {
        this.channel = channel;
        this.membership = membership;
        this.scheduler = scheduler;
        this.self = membership.self();
        this.nextReport = scheduler.nanoTime();
        this.nextQuestion = nextReport;
    }

    private PkiId among(Stream<NetworkMember> zone) {
        return zone.map(this::contender).min(Contender.BEST_FIRST).orElseThrow().pkiId();
    }

    private Contender contender(NetworkMember member) {
        SupplyRoles roles = channel.roles();
        PkiId peer = member.pkiId();
        return new Contender(
                peer,
                roles.hasReliableStream(peer),
                roles.of(peer).supplies(),
                roles.standingOf(peer).map(Standing::isSound).orElse(true),
                member.hasExternalEndpoint());
    }

    private PkiId ofOwnZone() {
        return among(Stream.concat(Stream.of(self), channel.zones().own().capable().stream()));
    }

    boolean isThisPeer() {
        return channel.zones().areInForce() && ofOwnZone().equals(self.pkiId());
    }

    /** Tells the other entrances this one's height, if that is news to any of them. */
    void tellOtherZones() {
        List<PkiId> entrances = isThisPeer()
                ? channel.zones().others().stream()
                        .map(zone -> among(zone.stream()))
                        .toList()
                : List.of();
        long height = entrances.isEmpty() ? 0 : channel.ownProperties().getLedgerHeight();
        if (height != toldHeight || !entrances.equals(told)) {
            entrances.forEach(channel::sendHeightTo);
        }
        told = entrances;
        toldHeight = height;
    }

    /** Tells some neighbours in other zones a new height of this peer, so that they can notice when their entrance fails them. */
    void reportHeight(long height) {
        long now = scheduler.nanoTime();
        if (height == reportedHeight
                || now - nextReport < 0
                || channel.zones().others().isEmpty()) {
            return;
        }
        reportedHeight = height;
        nextReport = now + BETWEEN_REPORTS.toNanos();
        List<PkiId> neighbours = membership.neighbours();
        List<PkiId> outside = channel.zones().others().stream()
                .flatMap(List::stream)
                .map(NetworkMember::pkiId)
                .filter(peer -> neighbours.contains(peer) && !(toldHeight == height && told.contains(peer)))
                .toList();
        PeerSelection.pick(outside, HEARERS, scheduler.random()).forEach(channel::sendHeightTo);
    }

    /** A peer hears the heights of only a few neighbours, which may all be in other zones. */
    void askIfBehind(long height) {
        long now = scheduler.nanoTime();
        List<ChannelPeer> ahead =
                channel.zones().areInForce() && now - nextQuestion >= 0 ? channel.peersAbove(height) : List.of();
        if (!ahead.isEmpty()
                && !isThisPeer()
                && ahead.stream().map(ChannelPeer::pkiId).noneMatch(ofOwnZone()::equals)) {
            nextQuestion = now + BETWEEN_QUESTIONS.toNanos();
            channel.askHeightOf(ofOwnZone());
        }
    }
}
