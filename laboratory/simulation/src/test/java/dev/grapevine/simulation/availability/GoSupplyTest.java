package dev.grapevine.simulation.availability;

import static dev.grapevine.proto.health.Provoked.assertRaised;
import static dev.grapevine.simulation.Scenario.pushingToAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedOrdering;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unless it is told to push, a Grapevine peer treats Go peers as a Go peer with the sample configuration does. */
class GoSupplyTest extends OneOrganisation {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private static SettingValues detecting(boolean enabled, SettingValues settings) {
        return settings.with(DeliveryKeys.DETECT_STATIC_FOLLOWERS, enabled);
    }

    /** The sample configuration of Fabric v3. */
    private static SettingValues sample(SettingValues settings) {
        return leading(settings).with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, false);
    }

    private SimulatedPeer startGo(UnaryOperator<SettingValues> settings) {
        return start(ModelledGoPeer.withoutStateTransfer(add(settings)));
    }

    private static List<Long> gossipedTo(SimulatedPeer peer) {
        List<Long> numbers = new ArrayList<>();
        peer.channel().orElseThrow().arrivals().add(block -> numbers.add(block.number()));
        return numbers;
    }

    private void outageOf(Duration time) {
        network.ordering().stopOnly(SimulatedOrdering.nodes().endpoints());
        network.run(time);
        network.ordering().stopOnly(List.of());
    }

    private void blocksArePrompt() {
        for (int block = 0; block < 10; block++) {
            scenario.order(1);
            scenario.allBlocksArriveWithin(Duration.ofMillis(200));
            network.run(SECOND);
        }
    }

    private void blocksArePromptAt(SimulatedPeer... peers) {
        for (int block = 0; block < 10; block++) {
            scenario.order(1);
            scenario.within(
                    Duration.ofMillis(200),
                    "the block",
                    () -> Stream.of(peers).allMatch(peer -> peer.height() == network.ordered()));
            network.run(SECOND);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10})
    void aStaticLeaderThatLosesItsRouteGetsNoBlockAndIsNamed(int blocksBefore) {
        SimulatedPeer go = startGo(GoSupplyTest::sample);
        SimulatedPeer member = start(add(settings -> settings));
        start(add(settings -> settings));
        scenario.order(blocksBefore, SECOND);
        network.cutOffFromOrdering(List.of(go));

        scenario.order(3, A_WHILE);

        assertThat(go.height()).isEqualTo(blocksBefore + 1);
        assertThat(findingsOf(member)).containsExactly("go_peer_behind");
        network.cutOffFromOrdering(List.of());
        scenario.within(
                Duration.ofMinutes(1),
                "the end of the finding",
                () -> findingsOf(member).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 500})
    void aStaticLeaderGetsNoBlockFromAMemberThatRestartsDuringAnOutage(int seconds) {
        List<Long> gossiped = gossipedTo(startGo(GoSupplyTest::sample));
        SimulatedPeer member = start(add(settings -> settings));
        network.ordering().stopOnly(SimulatedOrdering.nodes().endpoints());
        network.run(Duration.ofSeconds(seconds));
        member.crash();
        member.start();

        outageOf(Duration.ofSeconds(5));
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(10 + seconds / 4));
        blocksArePrompt();
        assertThat(gossiped).isEmpty();
    }

    @Test
    void stateRequestsAreServedAlsoDuringAnOutage() {
        start(add(OneOrganisation::leading));
        scenario.order(30, SECOND);
        network.ordering().stopOnly(SimulatedOrdering.nodes().endpoints());
        network.run(A_WHILE);

        start(ModelledGoPeer.of(add(OneOrganisation::following)));

        scenario.allBlocksArriveWithin(Duration.ZERO);
    }

    @Test
    void goPeersElectOneOfTheirOwnAndGrapevinePeersOneOfTheirs() {
        List<SimulatedPeer> peers = addRanked(4, settings -> settings);
        peers.subList(0, 2).forEach(this::start);
        peers.subList(2, 4).forEach(peer -> start(ModelledGoPeer.withoutStateTransfer(peer)));

        assertThat(network.leaders()).containsExactlyInAnyOrder(peers.get(0), peers.get(2));
        blocksArePrompt();
        peers.get(0).crash();
        peers.get(1).crash();
        blocksArePromptAt(peers.get(2), peers.get(3));
    }

    @Test
    void goPeersReplaceTheirLeaderAtTheirOwnPace() {
        List<SimulatedPeer> peers = addRanked(3, settings -> settings);
        start(peers.get(0));
        peers.subList(1, 3).forEach(peer -> start(ModelledGoPeer.withoutStateTransfer(peer)));

        peers.get(1).crash();

        scenario.within(A_WHILE, "the next Go leader", peers.get(2)::isLeader);
        network.run(SECOND);
        blocksArePromptAt(peers.get(0), peers.get(2));
    }

    /** The Go leader sends each block to three of seven peers, and the stand-in mostly has it first. */
    @Test
    void theBlocksOfAGoLeaderAreForwardedToItsFollower() {
        startGo(OneOrganisation::leading);
        for (int count = 0; count < 6; count++) {
            start(add(OneOrganisation::following));
        }
        startGo(OneOrganisation::following);

        for (int block = 0; block < 30; block++) {
            scenario.order(1);
            scenario.allBlocksArriveWithin(Duration.ofMillis(500));
        }
    }

    @Test
    void theFollowerOfALostGoLeaderGetsNoBlock() {
        start(add(OneOrganisation::leading));
        SimulatedPeer leader = startGo(OneOrganisation::leading);
        SimulatedPeer follower = startGo(OneOrganisation::following);
        blocksArePrompt();

        leader.crash();
        scenario.order(3, A_WHILE);

        assertThat(follower.height()).isEqualTo(11);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eitherKeySuppliesStaticFollowersThroughAnOutageAndAChangeOfSupplier(boolean byOldKey) {
        UnaryOperator<SettingValues> told = settings -> byOldKey ? detecting(true, settings) : pushingToAll(settings);
        SimulatedPeer leader = start(add(settings -> told.apply(leading(settings))));
        start(add(settings -> told.apply(following(settings))));
        startGo(OneOrganisation::following);
        startGo(OneOrganisation::following);
        blocksArePrompt();

        outageOf(Duration.ofMinutes(5));
        network.run(Duration.ofSeconds(5));
        blocksArePrompt();

        leader.leave();
        network.run(Duration.ofSeconds(2));
        blocksArePrompt();
    }

    @Test
    @Tag("full")
    void aFollowerThatRestartsDuringALongOutageGetsTheNextBlockAtOnce() {
        SimulatedPeer leader = start(add(settings -> pushingToAll(leading(settings))));
        SimulatedPeer go = startGo(OneOrganisation::following);
        network.ordering().stopOnly(SimulatedOrdering.nodes().endpoints());
        network.run(Duration.ofMinutes(30));
        go.crash();
        go.start();

        outageOf(Duration.ofMinutes(30));
        scenario.order(1);

        scenario.within(Duration.ofSeconds(5), "the leader's block", () -> leader.height() == 2);
        scenario.allBlocksArriveWithin(Duration.ofMillis(200));
    }

    @Test
    @Provokes("go_peer_behind")
    void withoutAKeyAStaticFollowerIsNamedAndTheRemedySuppliesIt() {
        SimulatedPeer leader = start(add(OneOrganisation::leading));
        SimulatedPeer go = startGo(OneOrganisation::following);

        scenario.order(3, A_WHILE);
        assertThat(go.height()).isOne();
        assertRaised("go_peer_behind", ReplicationFindings.of(leader.channel().orElseThrow()), "at height 1");
        assertThat(ReplicationFindings.of(leader.channel().orElseThrow()))
                .singleElement()
                .asString()
                .contains(go.address() + " at height 1", "blockGossipEnabled is not set to true");

        leader.crash();
        leader.reconfigure(Scenario::pushingToAll);
        start(leader);
        assertThat(go.height()).isEqualTo(4);
        blocksArePrompt();
        assertThat(findingsOf(leader)).isEmpty();
    }

    @Test
    void aPeerThatPushesTakesPartInTheElectionOfGoPeers() {
        List<SimulatedPeer> peers = addRanked(3, Scenario::pushingToAll);
        SimulatedPeer leader = start(peers.get(0));
        peers.subList(1, 3).forEach(peer -> start(ModelledGoPeer.withoutStateTransfer(peer)));

        assertThat(network.leaders()).containsExactly(leader);
        blocksArePrompt();
    }

    @Test
    void aFollowerWithoutTheKeyPassesOnWhatItsLeaderPushesToGoPeers() {
        start(add(settings -> pushingToAll(leading(settings))));
        start(add(OneOrganisation::following));
        startGo(OneOrganisation::following);

        blocksArePrompt();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void aFollowerThatStartsAfterItsLeaderGetsTheLastBlocks(int quietSeconds) {
        start(add(settings -> pushingToAll(leading(settings))));
        scenario.order(10, SECOND);
        network.run(Duration.ofSeconds(quietSeconds));

        ModelledGoPeer.withoutStateTransfer(add(OneOrganisation::following)).start();

        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
    }

    @Test
    void twoSuppliersDoNotLeaveAFollowerToEachOther() {
        start(add(settings -> pushingToAll(leading(settings))));
        start(add(settings -> pushingToAll(leading(settings))));
        startGo(OneOrganisation::following);

        blocksArePrompt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPeerThatRestartsWithoutTheChannelIsNoLongerInIt(boolean isGo) {
        SimulatedPeer member = start(add(OneOrganisation::leading));
        SimulatedPeer other = isGo ? startGo(GoSupplyTest::sample) : start(add(OneOrganisation::leading));
        SimulatedPeer relay = startGo(GoSupplyTest::sample);
        other.crash();
        other.startWithoutChannel();

        scenario.order(4, A_WHILE);
        assertThat(findingsOf(member)).isEmpty();
        assertThat(peersOf(member)).containsExactly(relay.pkiId());

        member.crash();
        start(member);
        assertThat(member.believesAlive(other)).isTrue();
        assertThat(peersOf(member)).containsExactly(relay.pkiId());

        other.crash();
        start(other);
        assertThat(peersOf(member)).containsExactlyInAnyOrder(relay.pkiId(), other.pkiId());
    }

    @Test
    void aPeerWithoutExtensionsStaysInTheChannelAfterItsTwinHasGone() {
        SimulatedPeer member = start(add(OneOrganisation::leading));
        SimulatedPeer plain = startGo(GoSupplyTest::sample);
        SimulatedPeer twin = plain.twin();
        twin.startWithoutChannel();
        network.run(A_WHILE);

        twin.crash();
        network.run(Duration.ofMinutes(3));

        assertThat(peersOf(member)).containsExactly(plain.pkiId());
    }

    private static List<PkiId> peersOf(SimulatedPeer peer) {
        return peer.channel().orElseThrow().peers().stream()
                .map(ChannelPeer::pkiId)
                .toList();
    }
}
