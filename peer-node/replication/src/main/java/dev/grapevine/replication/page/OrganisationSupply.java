package dev.grapevine.replication.page;

import dev.grapevine.channel.SupplyRole;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.BlockSupply;
import dev.grapevine.proto.admin.BlockSupply.Orderer;
import dev.grapevine.proto.admin.BlockSupply.Role;
import dev.grapevine.proto.admin.BlockSupply.Source;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Derives from their announcements how the peers of this peer's organisation get a channel's blocks, so that all of them give the same answer. */
final class OrganisationSupply {
    private final JoinedChannel channel;
    private final Set<PkiId> suppliers = new HashSet<>();
    private final Source withoutStream;

    /** Takes the live peers of the organisation, including this one. */
    OrganisationSupply(JoinedChannel channel, List<PkiId> peers) {
        this.channel = channel;
        peers.stream().filter(peer -> channel.supply().roleOf(peer).supplies()).forEach(suppliers::add);
        List<PkiId> silent = peers.stream()
                .filter(peer -> channel.supply().roleOf(peer) == SupplyRole.UNKNOWN)
                .toList();
        channel.leader().filter(silent::contains).ifPresent(suppliers::add);
        if (suppliers.isEmpty()) {
            withoutStream = silent.isEmpty() ? Source.SOURCE_NONE : Source.SOURCE_UNKNOWN;
        } else {
            withoutStream = Source.SOURCE_PEERS;
        }
    }

    BlockSupply of(PkiId peer) {
        SupplyRole announced = channel.supply().roleOf(peer);
        BlockSupply.Builder supply =
                BlockSupply.newBuilder().setRole(role(peer, announced)).setSupplier(suppliers.contains(peer));
        if (announced != SupplyRole.UNKNOWN) {
            Orderer orderer = announced.supplies() ? Orderer.ORDERER_REACHED : contact(peer, announced);
            supply.setOrderer(orderer)
                    .setSource(orderer == Orderer.ORDERER_REACHED ? Source.SOURCE_ORDERERS : withoutStream);
        }
        return supply.build();
    }

    /** A Go peer that is not elected may still be a static leader. */
    private Role role(PkiId peer, SupplyRole announced) {
        return switch (announced) {
            case LEADING, UNABLE -> Role.ROLE_LEADER;
            case STANDING_IN -> Role.ROLE_STAND_IN;
            case FOLLOWING -> Role.ROLE_FOLLOWER;
            case UNKNOWN -> channel.leader().equals(Optional.of(peer)) ? Role.ROLE_LEADER : Role.ROLE_UNKNOWN;
        };
    }

    private Orderer contact(PkiId peer, SupplyRole announced) {
        return switch (channel.supply().contactOf(peer)) {
            case REACHED -> Orderer.ORDERER_REACHED;
            case FAILING -> Orderer.ORDERER_FAILING;
            case UNSTATED -> announced == SupplyRole.FOLLOWING ? Orderer.ORDERER_NOT_TRIED : Orderer.ORDERER_UNKNOWN;
        };
    }
}
