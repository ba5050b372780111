package dev.grapevine.simulation.availability;

import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedOrdering;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source of blocks is judged by its progress, and an open stream proves nothing. */
class SourceProgressTest extends OneOrganisation {
    private static final List<OrdererEndpoint> ORDERERS =
            SimulatedOrdering.nodes().endpoints();

    private SimulatedPeer reachingOnlyTheFirst(int count, SimulatedPeer peer) {
        network.ordering().cutRoutes(peer.address(), ORDERERS.subList(count, ORDERERS.size()));
        return peer;
    }

    @Test
    void aFollowerStandsInForALeaderThatHasNoWitness() {
        SimulatedPeer leader = start(add(OneOrganisation::leading));
        SimulatedPeer follower = start(add(OneOrganisation::following));
        reachingOnlyTheFirst(1, leader);
        network.ordering().cutRoutes(follower.address(), ORDERERS.subList(0, 1));
        network.ordering().silenceOnly(ORDERERS.subList(0, 1));

        scenario.order(1);
        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));

        reachingOnlyTheFirst(4, leader);
        network.ordering().silenceOnly(List.of());
        scenario.order(10, Duration.ofSeconds(1));
        nobodyPullsBut(leader);
    }

    @Test
    void standInsWithoutAWitnessDoNotKeepOutOneThatHasBlocks() {
        List<SimulatedPeer> peers = addRanked(4, settings -> settings);
        peers.forEach(this::start);
        peers.subList(0, 3).forEach(peer -> reachingOnlyTheFirst(1, peer));
        network.ordering().silenceOnly(ORDERERS.subList(0, 1));

        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(12));
    }

    @Test
    @Provokes("source_unconfirmed")
    void aLeaderWithoutAWitnessSaysSoAndItsFollowerReportsNoOutage() {
        SimulatedPeer leader = start(reachingOnlyTheFirst(1, add(OneOrganisation::leading)));
        SimulatedPeer follower = start(reachingOnlyTheFirst(0, add(OneOrganisation::following)));

        assertThat(findingsOf(leader)).containsExactly("source_unconfirmed");
        assertRaised(
                "source_unconfirmed", ReplicationFindings.of(leader.channel().orElseThrow()));
        assertThat(findingsOf(follower)).isEmpty();

        reachingOnlyTheFirst(2, leader);
        scenario.within(
                Duration.ofSeconds(5),
                "the end of the finding",
                () -> findingsOf(leader).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionWithoutABlockMakesAFollowerPull(boolean throughLeader) {
        SimulatedPeer leader = start(reachingOnlyTheFirst(2, add(OneOrganisation::leading)));
        SimulatedPeer follower = start(add(OneOrganisation::following));
        network.ordering().cutRoutes(follower.address(), ORDERERS.subList(0, 2));
        network.ordering().silenceOnly(ORDERERS.subList(0, 2));

        submitThrough(throughLeader ? leader : follower);
        scenario.order(1);
        scenario.allBlocksArriveWithin(Duration.ofSeconds(8));

        network.run(Duration.ofMinutes(1));
        scenario.order(1);
        scenario.allBlocksArriveWithin(Duration.ofSeconds(1));
    }

    @Test
    void aTransactionWithoutABlockMakesALonePeerAskAllOrderers() {
        SimulatedPeer peer = start(reachingOnlyTheFirst(3, add(OneOrganisation::leading)));
        reachingOnlyTheFirst(4, peer);
        network.ordering().silenceOnly(ORDERERS.subList(0, 3));

        submitThrough(peer);
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(11));
    }

    @Test
    void aTransactionThatTheOrderersDropIsReportedAndThenForgotten() {
        SimulatedPeer leader = start(add(OneOrganisation::leading));
        start(add(OneOrganisation::following));

        submitThrough(leader);
        network.run(A_WHILE);
        assertThat(findingsOf(leader)).containsExactly("source_unconfirmed");

        network.run(Duration.ofMinutes(1));
        assertThat(findingsOf(leader)).isEmpty();
        nobodyPullsBut(leader);
    }

    @Test
    void aTransactionWithItsBlockOpensNoStream() {
        SimulatedPeer leader = start(add(OneOrganisation::leading));
        submitThrough(start(add(OneOrganisation::following)));
        network.run(Duration.ofSeconds(2));
        scenario.order(1);

        nobodyPullsBut(leader);
    }

    @Test
    void anOrdererThatWasBlamedIsDialledWhenTheOthersFail() {
        start(reachingOnlyTheFirst(1, add(OneOrganisation::leading)));
        SimulatedPeer sibling = add(OneOrganisation::leading);
        network.ordering().cutRoutes(sibling.address(), ORDERERS.subList(0, 1));
        start(sibling);
        network.ordering().silenceOnly(ORDERERS.subList(0, 1));
        scenario.order(6, Duration.ofSeconds(1));

        network.ordering().silenceOnly(List.of());
        sibling.leave();
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
    }

    @Test
    void aMemberThatCannotCommitDoesNotLeadUntilItCan() {
        List<SimulatedPeer> peers = addRanked(2, Scenario::pushingToAll);
        FillingDisk disk = new FillingDisk();
        peers.get(0).standOn(disk);
        SimulatedPeer member = start(peers.get(0));
        SimulatedPeer go = start(ModelledGoPeer.of(peers.get(1)));

        disk.setFull(true);
        scenario.order(1);
        scenario.within(A_WHILE, "the Go peer's election", go::isLeader);
        for (int block = 0; block < 300; block++) {
            scenario.order(1);
            scenario.keepsLeader(go, Duration.ofMillis(400));
        }

        disk.setFull(false);
        scenario.within(Duration.ofMinutes(2), "the member's return", member::isLeader);
    }
}
