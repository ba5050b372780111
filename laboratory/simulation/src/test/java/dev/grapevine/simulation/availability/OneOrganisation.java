package dev.grapevine.simulation.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A simulated organisation to which a test adds its peers one by one. */
abstract class OneOrganisation {
    static final Duration A_WHILE = Duration.ofSeconds(30);

    final Scenario scenario = Scenario.starting(1, 0, Scenario.ORG1);
    final SimulatedNetwork network = scenario.network();

    static SettingValues following(SettingValues settings) {
        return settings.with(ElectionKeys.USE_LEADER_ELECTION, false);
    }

    static SettingValues leading(SettingValues settings) {
        return settings.with(ElectionKeys.USE_LEADER_ELECTION, false).with(ElectionKeys.ORG_LEADER, true);
    }

    SimulatedPeer add(UnaryOperator<SettingValues> settings) {
        return network.addPeer(Scenario.ORG1, network.peers().size(), settings);
    }

    SimulatedPeer start(SimulatedPeer peer) {
        peer.start();
        network.run(A_WHILE);
        return peer;
    }

    void nobodyPullsBut(SimulatedPeer... allowed) {
        assertThat(network.runUntil(() -> !List.of(allowed).containsAll(scenario.readers()), A_WHILE))
                .as("another Deliver stream")
                .isFalse();
    }

    /** Adds peers that all know each other's addresses, and returns them in the order of their PKI-IDs. */
    List<SimulatedPeer> addRanked(int count, UnaryOperator<SettingValues> settings) {
        List<SimulatedPeer> peers = Stream.generate(() -> add(settings))
                .limit(count)
                .sorted(Comparator.comparing(SimulatedPeer::pkiId))
                .toList();
        String[] addresses = peers.stream().map(SimulatedPeer::address).toArray(String[]::new);
        peers.forEach(peer -> peer.reconfigure(own -> own.with(MembershipKeys.BOOTSTRAP, List.of(addresses))));
        return peers;
    }

    static List<String> findingsOf(SimulatedPeer peer) {
        return ReplicationFindings.of(peer.channel().orElseThrow()).stream()
                .map(HealthFinding::name)
                .toList();
    }

    /** Tells a peer that an orderer has accepted a transaction from its gateway. */
    static void submitThrough(SimulatedPeer peer) {
        long height = peer.height();
        peer.loop().execute(() -> peer.channel().orElseThrow().transactionOrdered(height, Duration.ZERO));
    }
}
