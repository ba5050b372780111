package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static dev.grapevine.simulation.Scenario.pushingToAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.gossipservice.supply.SupplyState;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A peer that reaches the ordering service stands in for a leader that does not. */
class LeaderWithoutOrdererTest {
    static LongStream seeds() {
        return Scenario.seeds(3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theOnlyPeerThatReachesAnOrdererStandsIn(long seed) {
        Scenario scenario = Scenario.running(seed, 5);
        List<SimulatedPeer> cutOff = new ArrayList<>(scenario.peers());
        cutOff.sort(Comparator.comparing(SimulatedPeer::pkiId));
        SimulatedPeer able = cutOff.remove(4);

        SimulatedPeer leader = scenario.leader(ORG1);
        scenario.network().cutOffFromOrdering(cutOff);
        scenario.order(5);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(4));
        scenario.keepsLeader(leader, Duration.ofSeconds(70));
        assertThat(scenario.readers()).containsExactly(able);

        scenario.network().cutOffFromOrdering(List.of());
        scenario.keepsLeader(leader, Duration.ofSeconds(35));
        assertThat(scenario.readers()).containsExactly(leader);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaderReportsThatItIsCutOffUntilItReachesAnOrdererAgain(long seed) {
        Scenario scenario = Scenario.running(seed, 2);
        SimulatedPeer first = scenario.leader(ORG1);

        scenario.network().cutOffFromOrdering(List.of(first));
        scenario.order(12, Duration.ofSeconds(1));

        assertThat(scenario.peers())
                .filteredOn(LeaderWithoutOrdererTest::isCutOff)
                .containsExactly(first);
        scenario.network().cutOffFromOrdering(List.of());
        scenario.within(Duration.ofSeconds(15), "a stream", () -> !isCutOff(first));
    }

    @Test
    void anAcceptedTransactionEndsTheBackoffAfterALongCut() {
        Scenario scenario = Scenario.running(1, 2);
        SimulatedPeer first = scenario.leader(ORG1);
        scenario.network().cutOffFromOrdering(List.of(first));
        scenario.order(12, Duration.ofSeconds(1));
        scenario.network().run(Duration.ofMinutes(33));
        assertThat(isCutOff(first)).isTrue();

        scenario.network().cutOffFromOrdering(List.of());

        OneOrganisation.submitThrough(first);
        scenario.within(Duration.ofSeconds(2), "a stream", () -> !isCutOff(first));
    }

    /** A Go peer without state transfer, which is Fabric's default, never gets past a block that nobody has gossiped. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aStandInGossipsTheBlocksThatItPulls(long seed) {
        Scenario scenario = Scenario.running(seed, 2, Scenario::pushingToAll);
        SimulatedPeer plain =
                scenario.network().addPeer(ORG1, 2, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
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
        return peer.channel().orElseThrow().supply().report().state() == SupplyState.BYPASSED;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anIdleChannelGetsAStandInToo(long seed) {
        Scenario scenario = Scenario.running(seed, 3);
        SimulatedPeer first = scenario.leader(ORG1);

        scenario.network().cutOffFromOrdering(List.of(first));

        scenario.network().run(Duration.ofSeconds(3));
        assertThat(scenario.readers()).hasSize(1).doesNotContain(first);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLeaderStaysWhileNobodyReachesAnOrderer(long seed) {
        Scenario scenario = Scenario.running(seed, 4);

        scenario.network().cutOffFromOrdering(scenario.peers());
        scenario.order(5);

        scenario.keepsLeader(scenario.leader(ORG1), Duration.ofMinutes(2));
        scenario.network().cutOffFromOrdering(List.of());
        scenario.allBlocksArriveWithin(Duration.ofSeconds(2));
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
        Scenario scenario = Scenario.running(seed, 1, Scenario::pushingToAll);
        SimulatedPeer plain =
                scenario.network().addPeer(ORG1, 1, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        plain.start();
        scenario.keepsLeader(scenario.peer(0), Duration.ofSeconds(20));

        scenario.network().cutOffFromOrdering(List.of(scenario.peer(0)));
        scenario.order(5);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(22));
        scenario.network().run(Duration.ofSeconds(1));
        scenario.keepsLeader(plain, Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void blocksResumeAlthoughAGoPeerWithoutARouteWasElectedDuringAnOutage(boolean extensions, boolean fallback) {
        Scenario scenario = Scenario.running(
                1,
                1,
                settings -> pushingToAll(fallback ? settings : ModelledGoPeer.withoutFallback(settings))
                        .with(ExtensionKeys.EXTENSIONS, extensions));
        SimulatedPeer go = ModelledGoPeer.of(scenario.network().addPeer(ORG1, 1, settings -> settings));
        go.start();
        scenario.keepsLeader(scenario.peer(0), Duration.ofSeconds(20));
        scenario.network().cutOffFromOrdering(scenario.peers());
        scenario.within(Duration.ofSeconds(30), "the Go peer's election", go::isLeader);

        scenario.network().cutOffFromOrdering(List.of(go));

        for (int block = 0; block < 5; block++) {
            scenario.order(1);
            scenario.allBlocksArriveWithin(Duration.ofSeconds(2));
            scenario.network().run(Duration.ofSeconds(20));
        }
    }
}
