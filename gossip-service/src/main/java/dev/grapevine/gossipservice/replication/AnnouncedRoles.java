package dev.grapevine.gossipservice.replication;

import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.OrdererContact;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.channel.Zones;
import dev.grapevine.discovery.KnownMembers;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The roles that the other live peers of this peer's zone announce in one channel. On the loop only. */
final class AnnouncedRoles {
    private final KnownMembers membership;
    private final GossipChannel channel;

    /** The supplier that was found last. Asking it first saves a look at every peer. */
    private @Nullable PkiId supplier;

    AnnouncedRoles(KnownMembers membership, GossipChannel channel) {
        this.membership = membership;
        this.channel = channel;
    }

    /** Without the extensions, this peer neither announces its role nor reads those of others. */
    boolean areExchanged() {
        return membership.self().isExtended();
    }

    SupplyRole of(PkiId peer) {
        return channel.roles().of(peer);
    }

    private Stream<PkiId> having(SupplyRole role) {
        return peers().filter(peer -> of(peer) == role);
    }

    Set<SupplyRole> all() {
        return peers().map(this::of).collect(Collectors.toCollection(() -> EnumSet.noneOf(SupplyRole.class)));
    }

    Set<SupplyRole> inOtherZones() {
        Zones zones = channel.zones();
        return channel.ownOrganisation().stream()
                .map(NetworkMember::pkiId)
                .filter(peer -> !zones.isOwn(peer))
                .map(this::of)
                .collect(Collectors.toSet());
    }

    /** Whether a peer with the given role can leave the pulling to another peer. Of two stand-ins, the smaller PKI-ID stays. */
    boolean hasSupplierFor(SupplyRole own) {
        PkiId last = supplier;
        if (last == null || !channel.zones().isOwn(last) || !supplies(last, own)) {
            supplier = peers().filter(peer -> supplies(peer, own)).findFirst().orElse(null);
        }
        return supplier != null;
    }

    boolean isSuppliedByStandIn() {
        return supplier != null && of(supplier) == SupplyRole.STANDING_IN;
    }

    /** The peer that {@link #hasSupplierFor} has last found. */
    @Nullable
    PkiId supplier() {
        return supplier;
    }

    private boolean supplies(PkiId peer, SupplyRole own) {
        if (channel.roles().contactOf(peer) == OrdererContact.REACHED) {
            return false;
        }
        SupplyRole role = of(peer);
        return role == SupplyRole.LEADING
                || (role == SupplyRole.STANDING_IN && (own != SupplyRole.STANDING_IN || isBeforeUs(peer)));
    }

    /** Counts the peers with a role whose PKI-ID is smaller than this peer's. */
    int countBeforeUs(SupplyRole role) {
        return (int) having(role).filter(this::isBeforeUs).count();
    }

    /** Sends our state info to the Grapevine peers that depend on others and have announced fewer blocks than we have. */
    void sendHeightToLagging() {
        long height = channel.ownProperties().getLedgerHeight();
        Stream.concat(having(SupplyRole.FOLLOWING), having(SupplyRole.UNABLE))
                .flatMap(peer -> channel.peer(peer).stream())
                .filter(peer -> Long.compareUnsigned(peer.ledgerHeight(), height) < 0)
                .forEach(peer -> channel.sendHeightTo(peer.pkiId()));
    }

    private boolean isBeforeUs(PkiId peer) {
        return peer.compareTo(membership.self().pkiId()) < 0;
    }

    private Stream<PkiId> peers() {
        return channel.zones().own().all().stream().map(NetworkMember::pkiId);
    }
}
