package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The leadership goes to a peer that reaches the ordering service, and stays put if there is none. */
class LeaderWithoutOrdererTest {
    static LongStream seeds() {
        return Scenario.seeds(3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theOnlyPeerThatReachesAnOrdererTakesOver(long seed) {
        Scenario scenario = Scenario.running(seed, 5);
        List<SimulatedPeer> cutOff = new ArrayList<>(scenario.peers());
        cutOff.sort(Comparator.comparing(SimulatedPeer::pkiId));
        SimulatedPeer able = cutOff.remove(4);

        scenario.network().cutOffFromOrdering(cutOff);
        scenario.order(5);

        scenario.within(
                Duration.ofSeconds(6),
                "the handover",
                () -> scenario.network().leaders().equals(List.of(able)));
        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
        scenario.keepsLeader(able, Duration.ofSeconds(70));
        scenario.network().cutOffFromOrdering(List.of());
        scenario.keepsLeader(able, Duration.ofSeconds(70));
        assertThat(cutOff)
                .allSatisfy(peer ->
                        assertThat(peer.channel().orElseThrow().orderer()).isEmpty());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFormerLeaderIsUnreadyUntilItReachesAnOrdererAgain(long seed) {
        Scenario scenario = Scenario.running(seed, 2);
        SimulatedPeer first = scenario.leader(ORG1);

        scenario.network().cutOffFromOrdering(List.of(first));
        scenario.order(12, Duration.ofSeconds(1));

        assertThat(scenario.peers())
                .filteredOn(LeaderWithoutOrdererTest::isCutOff)
                .containsExactly(first);
        scenario.network().cutOffFromOrdering(List.of());
        scenario.within(Duration.ofSeconds(15), "readiness", () -> !isCutOff(first));
    }

    @Test
    void readinessReturnsSoonAfterALongCutOnAnIdleChannel() {
        Scenario scenario = Scenario.running(1, 2);
        SimulatedPeer first = scenario.leader(ORG1);
        scenario.network().cutOffFromOrdering(List.of(first));
        scenario.order(12, Duration.ofSeconds(1));
        scenario.network().run(Duration.ofMinutes(33));
        assertThat(isCutOff(first)).isTrue();

        scenario.network().cutOffFromOrdering(List.of());

        scenario.within(Duration.ofSeconds(130), "readiness", () -> !isCutOff(first));
    }

    /** A Go peer without state transfer, which is Fabric's default, never gets past a block that nobody has gossiped. */
    @ParameterizedTest
    @MethodSource("seeds")
    void theSuccessorGossipsTheBlocksThatItPullsBeforeItLeads(long seed) {
        Scenario scenario = Scenario.running(seed, 2);
        SimulatedPeer plain = scenario.network().addPeer(ORG1, 2, settings -> settings.withExtensions(false));
        plain.start();
        scenario.settles();
        scenario.network().run(Duration.ofSeconds(20));
        List<Long> gossiped = new ArrayList<>();
        plain.loop().execute(() -> plain.channel().orElseThrow().arrivals().add(block -> gossiped.add(block.number())));

        scenario.network().cutOffFromOrdering(List.of(scenario.leader(ORG1)));
        scenario.order(3);
        scenario.network().run(Duration.ofSeconds(30));

        assertThat(gossiped).contains(1L, 2L, 3L);
    }

    private static boolean isCutOff(SimulatedPeer peer) {
        return peer.channel().orElseThrow().isCutOffFromOrderers();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anIdleChannelGetsAnotherLeaderToo(long seed) {
        Scenario scenario = Scenario.running(seed, 3);
        SimulatedPeer first = scenario.leader(ORG1);

        scenario.network().cutOffFromOrdering(List.of(first));

        scenario.within(Duration.ofSeconds(10), "the handover", () -> !first.isLeader() && scenario.oneLeaderEach());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLeaderStaysWhileNobodyReachesAnOrderer(long seed) {
        Scenario scenario = Scenario.running(seed, 4);

        scenario.network().cutOffFromOrdering(scenario.peers());
        scenario.order(5);

        scenario.keepsLeader(scenario.leader(ORG1), Duration.ofMinutes(2));
        scenario.network().cutOffFromOrdering(List.of());
        scenario.allBlocksArriveWithin(Duration.ofMinutes(1));
        scenario.order(10, Duration.ofSeconds(1));
        assertThat(scenario.peers()).noneMatch(LeaderWithoutOrdererTest::isCutOff);
        scenario.keepsLeader(scenario.leader(ORG1), Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLeaderStaysWhileTheOrderersRefuseEverybody(long seed) {
        Scenario scenario = Scenario.running(seed, 3);

        scenario.peers().forEach(scenario::refuseAtOrderers);

        scenario.keepsLeader(scenario.leader(ORG1), Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aPeerThatSpeaksOnlyFabricsProtocolTakesOver(long seed) {
        Scenario scenario = Scenario.running(seed, 1);
        SimulatedPeer plain = scenario.network().addPeer(ORG1, 1, settings -> settings.withExtensions(false));
        plain.start();
        scenario.keepsLeader(scenario.peer(0), Duration.ofSeconds(20));

        scenario.network().cutOffFromOrdering(List.of(scenario.peer(0)));
        scenario.order(5);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(22));
        scenario.network().run(Duration.ofSeconds(1));
        scenario.keepsLeader(plain, Duration.ofMinutes(2));
    }
}
