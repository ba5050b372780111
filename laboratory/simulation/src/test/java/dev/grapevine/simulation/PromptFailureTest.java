package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static dev.grapevine.simulation.Scenario.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.comm.memory.DeadAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon peers that speak the extensions notice what happens to each other, whole nodes and real links. */
@Tag("slow")
@Tag("full")
class PromptFailureTest {
    private static final Duration NOTICED = Duration.ofSeconds(5);
    private static final Duration ANOTHER_LEADS = Duration.ofSeconds(4);
    private static final Duration BLOCKS_FLOW = Duration.ofSeconds(3);
    private static final long SEED = Long.getLong("failure.seed", 1);

    private static void isNoticed(Scenario scenario, SimulatedPeer gone, Duration limit) {
        List<SimulatedPeer> others = scenario.network().running().stream()
                .filter(peer -> peer != gone)
                .toList();
        scenario.within(
                limit, "everyone has noticed", () -> others.stream().noneMatch(peer -> peer.believesAlive(gone)));
        assertThat(others).as("nobody else is missed").allMatch(peer -> peer.membersAlive() == others.size() - 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {61, 62, 63, 64, 65})
    void aSilentPeerIsNoticedByAllOfSixteen(long seed) {
        Scenario scenario = Scenario.running(seed, 16);
        SimulatedPeer silent = scenario.peer(9);

        scenario.network().partition(List.of(silent));

        isNoticed(scenario, silent, NOTICED);
    }

    @ParameterizedTest
    @ValueSource(longs = {71, 72, 73, 74, 75})
    void anotherLeadsSoonAfterTheLeaderHasCrashed(long seed) {
        Scenario scenario = Scenario.running(seed, 16);
        SimulatedPeer leader = scenario.leader(ORG1);

        leader.crash();

        scenario.within(ANOTHER_LEADS, "a new leader", scenario::oneLeaderEach);
        scenario.network().run(Duration.ofSeconds(20));
        assertThat(scenario.network().leaders()).hasSize(1);
    }

    @Test
    void anotherLeadsAtOnceWhenTheLeaderLeaves() {
        Scenario scenario = Scenario.running(81, 16);
        SimulatedPeer leader = scenario.leader(ORG1);

        leader.leave();

        scenario.within(Duration.ofMillis(1_500), "a new leader", scenario::oneLeaderEach);
        isNoticed(scenario, leader, Duration.ofSeconds(1));
    }

    @Test
    void aSilentLeaderIsReplacedOnceItIsNoticed() {
        Scenario scenario = Scenario.running(82, 16);
        SimulatedPeer leader = scenario.leader(ORG1);

        scenario.network().partition(List.of(leader));

        scenario.within(
                NOTICED.plusSeconds(1),
                "another leader",
                () -> scenario.network().leaders().stream().anyMatch(peer -> peer != leader));
    }

    @Test
    void fiftyPeersThatStartTogetherKnowEachOtherWithinSeconds() {
        Scenario scenario = Scenario.starting(83, 50, ORG1);

        scenario.within(
                Duration.ofSeconds(5),
                "everybody knows everybody",
                () -> scenario.peers().stream().allMatch(peer -> peer.membersAlive() == 49));
    }

    @Test
    void besidePlainPeersFailuresAreNoticedAsInFabricAndNobodyIsMissedByMistake() {
        SimulatedNetwork network = new ModelledNetwork(84, ORG1, ORG2).network();
        network.addPeers(ORG1, 8);
        network.addPeers(ORG2, 4, settings -> settings.with(ExtensionKeys.EXTENSIONS, false));
        assertThat(network.runUntil(network::isComplete, Duration.ofSeconds(60)))
                .isTrue();
        for (int minute = 0; minute < 3; minute++) {
            network.run(Duration.ofMinutes(1));
            assertThat(network.isComplete()).isTrue();
        }
        SimulatedPeer silent = network.peers().get(5);

        network.partition(List.of(silent));

        Duration bound = Scenario.DECLARED_DEAD.plus(Scenario.LAST_SIGN_OF_LIFE);
        assertThat(network.runUntil(
                        () -> network.peers().stream().noneMatch(peer -> peer != silent && peer.believesAlive(silent)),
                        bound))
                .isTrue();
    }

    /** Lets a network spread some blocks. The seed also shifts the next fault against the peers' timers. */
    private static Scenario warm(Scenario scenario) {
        scenario.order(8, Duration.ofMillis(100));
        scenario.network().run(Duration.ofMillis(2_000 + SEED * 137 % 5_000));
        return scenario;
    }

    private static List<SimulatedPeer> followers(Scenario scenario) {
        return scenario.network().running().stream()
                .filter(peer -> !peer.isLeader())
                .sorted(Comparator.comparing(SimulatedPeer::pkiId))
                .toList();
    }

    private static void closeLink(Scenario scenario, SimulatedPeer one, SimulatedPeer other) {
        one.loop().execute(() -> one.node().discovery().ports().comm().close(other.pkiId(), "test"));
        scenario.network().run(Duration.ofMillis(5));
    }

    private static List<SimulatedPeer> deaths(Scenario scenario) {
        List<SimulatedPeer> dead = new ArrayList<>();
        scenario.network().watch(new NetworkObserver() {
            @Override
            public void declaredDead(SimulatedPeer by, SimulatedPeer whom) {
                dead.add(whom);
            }
        });
        return dead;
    }

    @ParameterizedTest
    @CsvSource({"2,SILENT", "3,SILENT", "4,SILENT", "16,SILENT", "2,UNREACHABLE", "4,UNREACHABLE", "4,REFUSES"})
    void blocksFlowAgainSoonAfterTheLeaderIsKilled(int peers, DeadAddress address) {
        Scenario scenario = warm(Scenario.running(SEED, peers));
        SimulatedPeer leader = scenario.leader(ORG1);
        List<SimulatedPeer> dead = deaths(scenario);

        leader.crash(address);
        scenario.order(1);

        scenario.allBlocksArriveWithin(BLOCKS_FLOW);
        scenario.network().run(Duration.ofSeconds(6));
        assertThat(scenario.network().leaders()).hasSize(1);
        assertThat(dead).containsOnly(leader).hasSize(peers - 1);
    }

    @ParameterizedTest
    @CsvSource({"3,1", "4,2", "16,5"})
    void blocksFlowAgainIfThoseWhoWouldLeadNextHaveNoLinkToTheLeader(int peers, int unlinked) {
        Scenario scenario = warm(Scenario.running(SEED, peers));
        SimulatedPeer leader = scenario.leader(ORG1);
        followers(scenario).subList(0, unlinked).forEach(peer -> closeLink(scenario, peer, leader));

        leader.crash(DeadAddress.SILENT);
        scenario.order(1);

        scenario.allBlocksArriveWithin(BLOCKS_FLOW);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aLeaderToWhichNobodyHasALinkIsReplacedLikeAFrozenOne(int peers) {
        Scenario scenario = warm(Scenario.running(SEED, peers));
        SimulatedPeer leader = scenario.leader(ORG1);
        followers(scenario).forEach(peer -> closeLink(scenario, peer, leader));

        leader.crash(DeadAddress.SILENT);
        scenario.order(1);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(6));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 8})
    void blocksFlowAgainIfTheLeaderAndItsSuccessorAreKilledTogether(int peers) {
        Scenario scenario = warm(Scenario.running(SEED, peers));

        followers(scenario).get(0).crash(DeadAddress.SILENT);
        scenario.leader(ORG1).crash(DeadAddress.SILENT);
        scenario.order(1);

        scenario.allBlocksArriveWithin(BLOCKS_FLOW);
    }

    @ParameterizedTest
    @CsvSource({"2,100", "4,100", "4,1200", "4,1700"})
    void blocksFlowAgainIfTheLeaderRestartsAtOnce(int peers, int millis) {
        Scenario scenario = warm(Scenario.running(SEED, peers));
        List<SimulatedPeer> followers = followers(scenario);
        SimulatedPeer leader = scenario.leader(ORG1);

        leader.crash(DeadAddress.SILENT);
        scenario.network().in(Duration.ofMillis(millis), leader::start);
        scenario.order(1);

        scenario.within(
                BLOCKS_FLOW,
                "the followers have the block",
                () -> followers.stream()
                        .allMatch(peer -> peer.height() == scenario.network().ordered()));
    }

    /** The peers whose places in the order of the PKI-IDs are given are Go peers; the first place leads. */
    private static Scenario mixed(int peers, List<Integer> goPlaces) {
        List<SimulatedPeer> sorted = Scenario.starting(SEED, peers, ORG1).peers().stream()
                .sorted(Comparator.comparing(SimulatedPeer::pkiId))
                .toList();
        Scenario scenario = Scenario.starting(SEED, 0, ORG1);
        for (int number = 0; number < peers; number++) {
            int wanted = number;
            boolean go = goPlaces.stream().anyMatch(place -> sorted.get(place).number() == wanted);
            scenario.network()
                    .addPeer(
                            ORG1,
                            number,
                            settings -> Scenario.pushingToAll(settings).with(ExtensionKeys.EXTENSIONS, !go))
                    .start();
        }
        List<SimulatedPeer> dead = deaths(scenario);
        scenario.settles();
        assertThat(dead).as("peers declared dead at the start").isEmpty();
        return warm(scenario);
    }

    @ParameterizedTest
    @CsvSource({"2,0,0", "4,0,2", "4,1,2", "8,0,1"})
    void blocksFlowAgainBesideGoPeersWhicheverKindLed(int peers, int go, int otherGo) {
        Scenario scenario = mixed(peers, List.of(go, otherGo));

        scenario.leader(ORG1).crash(DeadAddress.SILENT);
        scenario.order(1);

        scenario.allBlocksArriveWithin(BLOCKS_FLOW);
    }

    @ParameterizedTest
    @CsvSource({"3,0", "4,0", "16,0", "16,2"})
    void theBlocksOfAKilledRelayGoAnotherWayAtOnce(int peers, int goPeers) {
        Scenario scenario = mixed(peers, List.of(3, 9).subList(0, goPeers));
        Duration limit = goPeers == 0 ? Duration.ofMillis(45) : BLOCKS_FLOW;

        // Each block takes another tree, so the victim is a relay of some of those that are under way.
        scenario.order(16);
        scenario.network().run(Duration.ofMillis(3));
        followers(scenario).get(1).crash(DeadAddress.SILENT);

        scenario.allBlocksArriveWithin(limit);
        for (int block = 0; block < 16; block++) {
            scenario.order(1);
            scenario.allBlocksArriveWithin(limit);
        }
    }

    @ParameterizedTest
    @CsvSource({"2,0", "3,0", "8,0", "4,2"})
    void aProxyThatResetsTheConnectionsOfHealthyPeersGetsNobodyDeclaredDead(int peers, int goPeers) {
        Scenario scenario = mixed(peers, List.of(0, 2).subList(0, goPeers));
        SimulatedPeer leader = scenario.leader(ORG1);
        List<SimulatedPeer> dead = deaths(scenario);

        for (int millis : new int[] {3_000, 300, 700, 1_100, 400, 5_000}) {
            scenario.network().breakStreams();
            scenario.network().run(Duration.ofMillis(millis));
        }

        assertThat(dead).isEmpty();
        assertThat(scenario.leader(ORG1)).isSameAs(leader);
    }

    @Test
    void aPeerThatStallsForASecondWhileItsConnectionsBreakStaysAlive() {
        Scenario scenario = warm(Scenario.running(SEED, 4));
        List<SimulatedPeer> leader = List.of(scenario.leader(ORG1));
        List<SimulatedPeer> dead = deaths(scenario);

        scenario.network().clog(leader, Duration.ofSeconds(1));
        scenario.network().breakStreams(leader);
        scenario.network().run(Duration.ofSeconds(10));

        assertThat(dead).isEmpty();
    }
}
