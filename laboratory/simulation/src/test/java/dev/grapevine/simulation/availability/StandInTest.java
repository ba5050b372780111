package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.pushingToAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedHsms;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings and circumstances that decide whether a follower pulls from the ordering service. */
class StandInTest extends OneOrganisation {

    @Test
    void aHealthyOrganisationOpensOneStreamAlsoWhilePeersJoinAndAProxyClosesIt() {
        network.ordering().closeIdleStreamsAfter(Duration.ofSeconds(7));
        SimulatedPeer leader = start(add(Scenario::pushingToAll));
        for (int number = 0; number < 5; number++) {
            SimulatedPeer peer = add(number == 0 ? StandInTest::following : settings -> settings);
            (number == 1 ? ModelledGoPeer.of(peer) : peer).start();
            nobodyPullsBut(leader);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200, 400, 600, 800})
    void aCandidateStandsInAsSoonAsItHasLostItsLeader(int phaseMillis) {
        List<SimulatedPeer> peers = addRanked(3, settings -> settings);
        peers.forEach(this::start);
        network.run(Duration.ofMillis(phaseMillis));

        peers.get(0).crash();

        scenario.within(A_WHILE, "the leader's death", () -> !peers.get(1).believesAlive(peers.get(0)));
        assertThat(peers.get(1).channel().orElseThrow().supply().report().duty().pulls())
                .isTrue();
    }

    @Test
    void aStaticFollowerWithoutTheFallbackNeverConnects() {
        SimulatedPeer leader = start(add(StandInTest::leading));
        SimulatedPeer follower = start(add(settings -> ModelledGoPeer.withoutFallback(following(settings))));

        network.cutOffFromOrdering(List.of(leader));
        submitThrough(follower);
        nobodyPullsBut();
        leader.crash();
        nobodyPullsBut();
    }

    @Test
    void aCandidateWithoutTheFallbackTrustsAGoLeader() {
        SimulatedPeer go = start(ModelledGoPeer.of(add(settings -> settings)));

        add(ModelledGoPeer::withoutFallback).start();

        nobodyPullsBut(go);
    }

    @Test
    void aCandidateWithoutTheFallbackStandsInForALeaderThatHasFailed() {
        SimulatedPeer leader = start(add(ModelledGoPeer::withoutFallback));
        start(add(ModelledGoPeer::withoutFallback));

        network.cutOffFromOrdering(List.of(leader));
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(2));
    }

    @Test
    void staticFollowersThatNeverHadALeaderPullOnlyAfterASubmission() {
        start(add(StandInTest::following));
        SimulatedPeer gateway = start(add(StandInTest::following));
        scenario.order(1);
        nobodyPullsBut();

        submitThrough(gateway);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(2));
    }

    @Test
    void theRoleOfALeaderThatHasReturnedWithoutTheChannelDoesNotCount() {
        SimulatedPeer leader = start(add(StandInTest::leading));
        SimulatedPeer follower = start(add(StandInTest::following));

        leader.crash();
        leader.startWithoutChannel();
        network.run(A_WHILE);

        assertThat(follower.believesAlive(leader)).isTrue();
        assertThat(scenario.readers()).containsExactly(follower);
    }

    @Test
    void aFollowerStandsInForALeaderThatLeavesTheChannel() {
        SimulatedPeer leader = start(add(StandInTest::leading));
        SimulatedPeer follower = start(add(StandInTest::following));

        leader.loop().execute(() -> leader.node().leave(network.channel()));
        network.run(Duration.ofMillis(200));

        assertThat(scenario.readers()).containsExactly(follower);
    }

    @Test
    void aFollowerStandsInForALeaderWhoseDiskHangs() {
        SimulatedPeer leader = add(StandInTest::leading);
        leader.syncIn(Duration.ofHours(1));
        start(leader);
        SimulatedPeer follower = start(add(StandInTest::following));

        scenario.order(1200);

        scenario.within(
                Duration.ofSeconds(15), "the follower has every block", () -> follower.height() == network.ordered());
    }

    @Test
    void aFollowerStandsInForALeaderThatCannotSignItsNewRole() {
        SimulatedHsms hsms = new SimulatedHsms();
        SimulatedPeer leader = add(StandInTest::leading);
        leader.standOn(hsms);
        start(leader);
        start(add(StandInTest::following));

        hsms.hang(leader);
        network.cutOffFromOrdering(List.of(leader));
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
    }

    @Test
    void aLeaderWhoseDiskHangsLetsAGoPeerLead() {
        SimulatedPeer leader = add(settings -> settings);
        leader.syncIn(Duration.ofHours(1));
        start(leader);
        SimulatedPeer go = start(ModelledGoPeer.of(add(settings -> settings)));

        scenario.order(1200);

        scenario.within(Duration.ofSeconds(40), "the Go peer has every block", () -> go.height() == network.ordered());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStandInReplacesAGoLeaderOnlyIfItPushesBlocks(boolean pushes) {
        List<SimulatedPeer> peers = addRanked(2, settings -> settings);
        start(ModelledGoPeer.of(peers.get(1)));
        peers.get(0).reconfigure(settings -> settings.with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, pushes));

        start(peers.get(0));

        assertThat(network.leaders()).containsExactly(peers.get(pushes ? 0 : 1));
    }

    @Test
    void aCandidateWithoutTheFallbackSucceedsAStandIn() {
        List<SimulatedPeer> peers = addRanked(3, settings -> pushingToAll(ModelledGoPeer.withoutFallback(settings)));
        start(peers.get(1));
        start(peers.get(2));
        SimulatedPeer go = start(ModelledGoPeer.of(peers.get(0)));
        network.cutOffFromOrdering(peers);
        scenario.within(A_WHILE, "the Go peer's election", go::isLeader);
        network.cutOffFromOrdering(List.of(go));
        scenario.order(10, Duration.ofSeconds(1));

        scenario.readers().forEach(SimulatedPeer::leave);
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
    }

    @Test
    @Tag("full")
    void aLargeOrganisationStartsWithOneStreamAndSparesTheOrderersInAnOutage() {
        List<SimulatedPeer> peers = addRanked(16, settings -> settings);
        peers.forEach(SimulatedPeer::start);
        nobodyPullsBut(peers.get(0));

        network.cutOffFromOrdering(peers);
        network.run(Duration.ofMinutes(3));
        long before = network.ordering().dials();
        network.run(Duration.ofSeconds(15));

        assertThat(network.ordering().dials() - before)
                .as("nine peers dial four orderers ten times")
                .isBetween(330L, 400L);
    }

    @Test
    void aBootstrapPeerWithoutARouteIsFoundAgainAfterItsIdentityWasPurged() {
        SimulatedPeer bootstrap = start(add(StandInTest::following));
        start(add(StandInTest::leading));
        network.cutOffFromOrdering(List.of(bootstrap));
        bootstrap.leave();
        network.run(Duration.ofHours(2));

        bootstrap.start();
        scenario.order(1);

        scenario.allBlocksArriveWithin(A_WHILE);
    }

    @Test
    void aStaticLeaderWithoutARouteIsPromptAlsoWhereBlocksAreNotPushed() {
        UnaryOperator<SettingValues> sample =
                settings -> leading(settings).with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, false);
        start(add(sample));
        network.cutOffFromOrdering(List.of(start(add(sample))));
        network.run(Duration.ofSeconds(2));

        for (int block = 0; block < 10; block++) {
            scenario.order(1);
            scenario.allBlocksArriveWithin(Duration.ofMillis(500));
        }
    }
}
