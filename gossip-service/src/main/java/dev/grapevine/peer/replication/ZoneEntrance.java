package dev.grapevine.peer.replication;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.Standing;
import dev.grapevine.channel.SupplyRoles;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One peer of each zone is its entrance: a supplier if there is one, and otherwise the first sound peer by PKI-ID. The entrances tell each other their
 * heights, request the blocks that no stream of their own brings, and pass them on. On the loop only.
 */
final class ZoneEntrance {
    /** A supplier withdraws its role when it fails, so only a slow line makes it take long. */
    private static final Duration FOR_SUPPLIER = Duration.ofMinutes(1);

    /** Any other entrance may lack a route that this peer has, and does not say so. */
    private static final Duration FOR_OTHERS = Duration.ofSeconds(10);

    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(2);

    private final GossipChannel channel;
    private final NetworkMember self;
    private List<PkiId> told = List.of();
    private long toldHeight;
    private long nextQuestion;

    ZoneEntrance(GossipChannel channel, NetworkMember self, long now) {
        this.channel = channel;
        this.self = self;
        this.nextQuestion = now;
    }

    /** A peer without an external endpoint cannot get blocks from other organisations. */
    private PkiId among(Stream<NetworkMember> zone) {
        SupplyRoles roles = channel.roles();
        return zone.min(Comparator.comparing((NetworkMember peer) -> !roles.hasReliableStream(peer.pkiId()))
                        .thenComparing(peer -> !roles.of(peer.pkiId()).supplies())
                        .thenComparing(peer -> !roles.standingOf(peer.pkiId())
                                .map(Standing::isSound)
                                .orElse(true))
                        .thenComparing(peer -> !peer.hasExternalEndpoint())
                        .thenComparing(NetworkMember::pkiId))
                .orElseThrow()
                .pkiId();
    }

    private PkiId ofOwnZone() {
        return among(Stream.concat(Stream.of(self), channel.zones().own().capable().stream()));
    }

    boolean isThisPeer() {
        return channel.zones().areInForce() && ofOwnZone().equals(self.pkiId());
    }

    /** Returns how long this peer waits for the entrance; empty if no labels are in force. */
    Optional<Duration> patience() {
        if (!channel.zones().areInForce()) {
            return Optional.empty();
        }
        PkiId entrance = ofOwnZone();
        Duration forAnother = channel.roles().of(entrance).supplies() ? FOR_SUPPLIER : FOR_OTHERS;
        return Optional.of(entrance.equals(self.pkiId()) ? Duration.ZERO : forAnother);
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

    /** A peer hears the heights of only a few neighbours, which may all be in other zones. */
    void askIfBehind(long height, long now) {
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
