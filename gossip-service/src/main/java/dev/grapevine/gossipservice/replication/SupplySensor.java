package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.gossipservice.supply.SupplyDecision;
import dev.grapevine.gossipservice.supply.SupplyFacts;
import dev.grapevine.gossipservice.supply.SupplyFacts.Fact;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.StateTransfer;
import dev.grapevine.state.deliver.DeliverClient;
import dev.grapevine.state.deliver.OrdererReach;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;

/** Collects the facts from which a channel's {@link SupplyDecision} follows. It decides nothing. On the loop only. */
record SupplySensor(
        PeerNode peer,
        GossipChannel channel,
        BlockPipeline blocks,
        StateTransfer state,
        DeliverClient deliver,
        AnnouncedRoles others) {
    private static final Duration RECONNECT = Duration.ofSeconds(1);

    /** @param role the role that this peer announces */
    SupplyFacts read(SupplyRole role, boolean leads, boolean hasSubmitted) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        readSettings(facts);
        note(facts, Fact.LEADS, leads);
        note(facts, Fact.HAS_SUBMITTED, hasSubmitted);
        readPeer(facts);
        readStream(facts);
        int rank = 0;
        if (others.hasSupplierFor(facts.contains(Fact.STREAM_IN_DOUBT) ? SupplyRole.FOLLOWING : role)) {
            facts.add(Fact.SUPPLIED);
            facts.add(Fact.SIBLING_PULLS);
            note(facts, Fact.SUPPLIED_BY_STAND_IN, others.isSuppliedByStandIn());
        } else {
            Set<SupplyRole> roles = others.all();
            Set<SupplyRole> far = others.inOtherZones();
            note(facts, Fact.SIBLING_PULLS, roles.stream().anyMatch(SupplyRole::supplies));
            note(
                    facts,
                    Fact.SIBLING_UNABLE,
                    roles.contains(SupplyRole.UNABLE)
                            || (far.contains(SupplyRole.UNABLE) && far.stream().noneMatch(SupplyRole::supplies)));
            note(facts, Fact.SIBLING_SILENT, roles.contains(SupplyRole.UNKNOWN));
            note(facts, Fact.OTHER_ZONE_PULLS, far.stream().anyMatch(SupplyRole::supplies));
            rank = others.countBeforeUs(role);
        }
        return new SupplyFacts(facts, rank, peer.ports().member().scheduler().nanoTime());
    }

    private void readSettings(Set<Fact> facts) {
        SettingValues settings = peer.settings();
        note(facts, Fact.ELECTS, settings.get(ElectionKeys.USE_LEADER_ELECTION));
        note(facts, Fact.HAS_FALLBACK, settings.get(StateTransferKeys.ORDERER_FALLBACK) && others.areExchanged());
        note(facts, Fact.PUSHES, settings.get(DeliveryKeys.BLOCK_GOSSIP_ENABLED));
        note(facts, Fact.INCLUDES_GO_PEERS, channel.includesGoPeers());
    }

    private void readPeer(Set<Fact> facts) {
        boolean trails = state.isTrailing();
        note(facts, Fact.HALTED, blocks.isHalted());
        note(facts, Fact.CANNOT_COMMIT, !blocks.canCommit());
        note(facts, Fact.CANNOT_SIGN, !canSign());
        note(facts, Fact.SHUTTING_DOWN, peer.isHandingOver());
        note(facts, Fact.TRAILS, trails);
        note(facts, Fact.HEARS_LATE, trails && hearsLate());
        note(facts, Fact.UNSERVED, state.needsOrderer());
        note(facts, Fact.BLOCK_IS_LATE, deliver.check().awaited().isLate());
    }

    private void readStream(Set<Fact> facts) {
        OrdererReach reach = deliver.reach();
        note(facts, Fact.PULLS, deliver.isRunning());
        note(facts, Fact.STREAM_WORKS, reach.isWorking());
        note(facts, Fact.STREAM_IN_DOUBT, deliver.check().isInDoubt());
        note(facts, Fact.RECONNECTING, reach.isLostFor(Duration.ZERO) && !reach.isLostFor(RECONNECT));
        note(facts, Fact.STREAM_LOST, reach.isLostFor(SupplyDecision.LASTING));
        note(facts, Fact.STREAM_PAUSED, deliver.isPausedFor(SupplyDecision.LASTING));
        note(facts, Fact.CUT_OFF, reach.isCutOff());
        note(facts, Fact.ORDERER_LOST, reach.hasLostOrderer());
    }

    private boolean hearsLate() {
        return channel.zones().own().all().stream()
                .anyMatch(other -> peer.comm().isReceivingSlowly(other.pkiId()));
    }

    /** Other peers do not hear a peer whose certificate has expired, and no orderer serves it. */
    private boolean canSign() {
        MemberPorts ports = peer.ports().member();
        Instant now = ports.scheduler().wallTime();
        return peer.identities()
                        .get(ports.self().pkiId(), now)
                        .filter(identity -> !identity.notAfter().isBefore(now))
                        .isPresent()
                && ports.self().remoteKey().flatMap(RemoteKey::outage).isEmpty();
    }

    private static void note(Set<Fact> facts, Fact fact, boolean holds) {
        if (holds) {
            facts.add(fact);
        }
    }
}
