package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.channel.Standing;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Peers stop and return one after the other while blocks are ordered. */
class RollingRestartTest {
    static LongStream seeds() {
        return Scenario.seeds(3);
    }

    private static Scenario remembering(long seed, int peers) {
        Scenario scenario = Scenario.starting(seed, 0, ORG1);
        for (int number = 0; number < peers; number++) {
            SimulatedPeer peer = scenario.network().addPeer(ORG1, number, settings -> settings);
            peer.rememberMembersIn(new RememberedMembers());
            peer.start();
        }
        scenario.settles();
        scenario.network().run(Duration.ofSeconds(12));
        return scenario;
    }

    private static void blocksFlowForASecond(Scenario scenario) {
        for (int block = 0; block < 5; block++) {
            scenario.order(1, Duration.ofMillis(200));
            assertThat(scenario.network().allHaveEverything()).isTrue();
        }
    }

    private static boolean isReady(SimulatedPeer peer) {
        return peer.node().rejoin().waitsFor().isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void blocksNeverPauseAndAReadyPeerKnowsEverybody(long seed) {
        Scenario scenario = remembering(seed, 4);
        for (SimulatedPeer peer : scenario.peers()) {
            peer.loop().execute(peer.node()::handOver);
            blocksFlowForASecond(scenario);
            assertThat(scenario.readers()).anyMatch(reader -> reader != peer);
            peer.leave();
            blocksFlowForASecond(scenario);
            SimulatedPeer leader = scenario.leader(ORG1);

            peer.start();
            scenario.within(Duration.ofSeconds(3), "readiness", () -> isReady(peer));

            assertThat(scenario.network().isComplete()).isTrue();
            assertThat(peer.height()).isEqualTo(scenario.network().ordered());
            scenario.keepsLeader(leader, Duration.ofSeconds(20));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aPeerWhoseMembersAreGoneBecomesReadyAndLeads(long seed) {
        Scenario scenario = remembering(seed, 3);
        scenario.peer(0).crash();
        scenario.peer(1).crash();
        scenario.peer(2).crash();

        scenario.peer(1).start();

        scenario.within(Duration.ofSeconds(2), "readiness", () -> isReady(scenario.peer(1)));
        scenario.within(Duration.ofSeconds(7), "a leader", scenario::oneLeaderEach);
    }

    @Test
    void theWaitEndsAlthoughAMemberRespondsToNothingButPings() {
        Scenario scenario = remembering(1, 2);
        scenario.peer(1).crash();
        scenario.network().lose(1);

        scenario.peer(1).start();
        scenario.network().run(Duration.ofSeconds(14));

        assertThat(scenario.peer(1).node().rejoin().waitsFor()).contains("the members of its channels");
        assertThat(scenario.peer(1).isLeader()).isFalse();
        scenario.within(Duration.ofSeconds(2), "readiness", () -> isReady(scenario.peer(1)));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void goPeersLeaveARestartedPeerAloneUntilItIsReadyIfItHasASibling(int peers, boolean isHidden) {
        Scenario scenario = remembering(1, peers);
        SimulatedPeer go =
                scenario.network().addPeer(ORG1, peers, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        go.start();
        announce(scenario.peer(peers - 1), new Standing(true, true, false, 0));
        scenario.network().run(Duration.ofSeconds(30));
        SimulatedPeer peer = scenario.peer(0);
        peer.crash();

        peer.start();
        assertThat(scenario.network().runUntil(() -> hasLeft(peer, go) || isReady(peer), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(hasLeft(peer, go)).isEqualTo(isHidden);

        scenario.within(Duration.ofSeconds(10), "readiness", () -> isReady(peer));
        scenario.within(Duration.ofMillis(100), "its return", () -> !hasLeft(peer, go));
    }

    @ParameterizedTest
    @CsvSource({"ready, true", "unready, false", "faulty, false", "earlier, false", "restarted, false", "dead, false"})
    void aSlowStartHidesAPeerOnlyBehindASiblingThatServes(String state, boolean isHidden) {
        Scenario scenario = remembering(1, 2);
        SimulatedPeer go =
                scenario.network().addPeer(ORG1, 2, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        // This member joins no channel, so a start waits 3 s for its state info.
        scenario.network()
                .addPeer(ORG1, 3, settings -> settings.with(ExtensionKeys.EXTENSIONS, false))
                .startWithoutChannel();
        go.start();
        SimulatedPeer sibling = scenario.peer(1);
        if (!state.equals("earlier")) {
            announce(sibling, new Standing(!state.equals("unready"), !state.equals("faulty"), false, 0));
        }
        scenario.network().run(Duration.ofSeconds(30));
        SimulatedPeer peer = scenario.peer(0);
        peer.crash();
        if (state.equals("dead") || state.equals("restarted")) {
            sibling.crash();
        }
        if (state.equals("restarted")) {
            sibling.start();
        }

        peer.start();
        scenario.network().run(Duration.ofMillis(2500));

        assertThat(isReady(peer)).isFalse();
        assertThat(hasLeft(peer, go)).isEqualTo(isHidden);
    }

    private static void announce(SimulatedPeer peer, Standing standing) {
        peer.loop().execute(() -> peer.channel().orElseThrow().gossip().roles().announce(standing));
    }

    private static boolean hasLeft(SimulatedPeer peer, SimulatedPeer viewer) {
        return viewer.node()
                .gossipChannel(viewer.channel().orElseThrow().id())
                .flatMap(channel -> channel.stateInfoOf(peer.pkiId()))
                .orElseThrow()
                .message()
                .getStateInfo()
                .getProperties()
                .getLeftChannel();
    }
}
