package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.data.CounterShares;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peers whose keys are in slow HSMs, which sometimes hang. */
class RemoteKeyTest {
    private static final int PEERS = 6;

    private final SimulatedHsms hsms = new SimulatedHsms();

    private Scenario running(boolean extensions) {
        Scenario scenario =
                Scenario.standingOn(5, PEERS, hsms, settings -> settings.with(ExtensionKeys.EXTENSIONS, extensions));
        scenario.settles();
        return scenario;
    }

    private static List<SimulatedPeer> others(Scenario scenario, SimulatedPeer one) {
        return scenario.peers().stream().filter(peer -> peer != one).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nobodyIsSuspectedAndBlocksArrive(boolean extensions) {
        Scenario scenario = running(extensions);
        SimulatedPeer leader = scenario.leader(ORG1);

        for (int second = 0; second < 60; second++) {
            scenario.order(2, Duration.ofMillis(500));
            assertThat(scenario.network().isComplete()).isTrue();
        }

        scenario.allBlocksArriveWithin(Duration.ofSeconds(10));
        assertThat(scenario.leader(ORG1)).isSameAs(leader);
        assertThat(scenario.peers()).allMatch(peer -> peer.meters().count("gossip_liveness_suspicions") == 0);
    }

    @Test
    void aSilentPeerIsNoticedAndComesBack() {
        Scenario scenario = running(true);
        SimulatedPeer silent = scenario.peer(3);

        scenario.network().partition(List.of(silent));
        scenario.within(
                Duration.ofSeconds(6),
                "everybody has noticed",
                () -> others(scenario, silent).stream().noneMatch(peer -> peer.believesAlive(silent)));

        scenario.network().heal();
        scenario.settles();
    }

    @Test
    void theLeaveMessageIsSignedBeforeThePeerStops() {
        Scenario scenario = running(true);
        SimulatedPeer leaving = scenario.peer(3);

        leaving.loop().execute(() -> leaving.node().discovery().prepareToStop(leaving::leave));

        scenario.within(
                Duration.ofMillis(500),
                "everybody knows",
                () -> others(scenario, leaving).stream().noneMatch(peer -> peer.believesAlive(leaving)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("full")
    void aLeaderWhoseKeyHangsIsReplacedAndReturns(boolean extensions) {
        Scenario scenario = running(extensions);
        SimulatedPeer leader = scenario.leader(ORG1);

        hsms.hang(leader);
        scenario.within(
                Duration.ofSeconds(60), "another peer leads", () -> scenario.oneLeaderEach() && !leader.isLeader());
        scenario.network().partition(List.of(leader));
        scenario.order(40, Duration.ofSeconds(1));
        scenario.network().heal();
        scenario.order(60, Duration.ofSeconds(1));
        hsms.recover();

        scenario.settles();
        scenario.allBlocksArriveWithin(Duration.ofSeconds(60));
    }

    @Test
    void aPeerWhoseKeyHangsFromItsStartJoinsLater() {
        Scenario scenario = running(true);
        SimulatedPeer late = scenario.network().addPeer(ORG1, PEERS, UnaryOperator.identity());
        late.standOn(hsms);
        hsms.hang(late);
        late.start();
        scenario.network().run(Duration.ofSeconds(30));
        assertThat(late.membersAlive()).isZero();

        hsms.recover();

        scenario.settles();
    }

    @Test
    void noAdditionToACounterIsLostWhileAnotherIsBeingSigned() {
        Scenario scenario = Scenario.standingOn(5, 2, hsms, UnaryOperator.identity());
        scenario.peers().forEach(peer -> peer.node().shareData(new SharedDataTest.NoStorage()));
        scenario.settles();
        SharedEntries writer = scenario.peer(0).node().data().entries();

        for (int addition = 0; addition < 20; addition++) {
            scenario.peer(0)
                    .loop()
                    .execute(() -> assertThat(writer.write(
                                    Scope.EVERYBODY,
                                    held -> CounterShares.addition(
                                            held,
                                            "counter/jobs",
                                            writer.session(),
                                            1,
                                            scenario.peer(0).loop().wallTime())))
                            .isNotDone());
        }
        scenario.network().run(Duration.ofSeconds(10));

        assertThat(CounterShares.total(
                        scenario.peer(1)
                                .node()
                                .data()
                                .entries()
                                .store(Scope.EVERYBODY)
                                .orElseThrow(),
                        "counter/jobs",
                        scenario.peer(1).loop().wallTime()))
                .isEqualTo(20);
    }
}
