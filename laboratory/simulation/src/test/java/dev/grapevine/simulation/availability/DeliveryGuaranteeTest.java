package dev.grapevine.simulation.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.gossipservice.health.HealthWatch;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.availability.SiteFaults.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While any Grapevine peer of an organisation reaches an orderer, all its peers get blocks, whatever their labels. Five seconds after the faults have ended, every
 * Grapevine peer has each block, is seen by the others, and is ready. {@code -Dseeds=2000} tries more seeds.
 *
 * <p>Each seed draws a network and its faults:
 *
 * <ul>
 *   <li>The network has two to six peers, some of them modelled Go peers, with elected or static leaders. The Grapevine peers may or may not push
 *       to the Go peers. There may be a far site, a second channel, and zone labels that ignore the sites and change at each start.
 *   <li>The faults are refused and silent routes, routes to only some orderers together with orderers that deliver nothing, outages of some or
 *       all orderers, twins, a proxy with an idle limit, stops, kills and hours of quiet.
 * </ul>
 *
 * <p>The test also runs sites with right labels and without any, and no peer may commit a block over 5 s later with them. These seeds draw a
 * broken link, a slow member or a restart, with Go siblings and far orderers.
 */
@Tag("full")
class DeliveryGuaranteeTest {
    private static final Duration PROMISED = Duration.ofSeconds(5);

    /** Go peers find members at the pace of Fabric's timers. */
    private static final Duration OF_GO_PEERS = Duration.ofMinutes(1);

    /** An orderer that withholds blocks is left after {@code blockCensorshipTimeoutKey} at the latest. */
    private static final Duration BESIDE_SILENT_ORDERERS = Duration.ofSeconds(40);

    private static final Duration REJOIN = Duration.ofSeconds(15);
    private static final int ROUNDS = 3;

    static LongStream seeds() {
        return Scenario.seeds(12);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void holdsAfterAnyFaults(long seed) {
        DeliveryFaults faults = new DeliveryFaults(seed);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                faults.runRound();
                recovers(faults);
                keepsDelivering(faults);
            }
            faults.repairEverything();
            savesConnections(faults);
        } catch (AssertionError e) {
            throw new AssertionError("-Dseeds=1 -Dseeds.from=" + seed + " " + e.getMessage() + "\n" + faults, e);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void rightLabelsDelayNoBlockByMoreThanFiveSeconds(long seed) {
        SiteFaults.compare(seed, Fault.BROKEN_LINK, Fault.SLOW_MEMBER, Fault.RESTART);
    }

    /** In two of these, a request to the slow member is pending while other blocks come from outside. In the third, no other zone has the blocks. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {258, 422, 285})
    void aSlowMemberDoesNotHoldItsZoneUp(long seed) {
        rightLabelsDelayNoBlockByMoreThanFiveSeconds(seed);
    }

    @Test
    void aRestartedPeerFindsABootstrapPeerThatHasForgottenIt() {
        holdsAfterAnyFaults(1321);
    }

    @Test
    void theNextSubmissionOfAGatewayThatWasBehindExposesSilentOrderers() {
        holdsAfterAnyFaults(1199);
    }

    private static Duration promised(DeliveryFaults faults) {
        return faults.hasSilentOrderers() ? BESIDE_SILENT_ORDERERS : PROMISED;
    }

    private static void recovers(DeliveryFaults faults) {
        Scenario scenario = faults.scenario();
        List<SimulatedPeer> grapevine = faults.grapevinePeers();
        SimulatedNetwork network = scenario.network();
        faults.orderBlock();
        network.run(promised(faults));
        scenario.within(
                Duration.ZERO,
                "Grapevine peers see each other",
                () -> grapevine.stream().allMatch(peer -> isSeenBy(grapevine, peer)));
        if (faults.gatewayWasBehind() && grapevine.stream().noneMatch(SimulatedPeer::hasEverything)) {
            faults.orderBlock();
            network.run(promised(faults));
        }
        scenario.within(
                Duration.ZERO,
                "Grapevine peers have every block",
                () -> grapevine.stream().allMatch(SimulatedPeer::hasEverything));
        // A restarted peer waits for the state info of Go peers too.
        scenario.within(
                grapevine.equals(scenario.peers()) ? Duration.ZERO : REJOIN.minus(PROMISED),
                "Grapevine peers are ready",
                () -> grapevine.stream().allMatch(DeliveryGuaranteeTest::isReady));
        scenario.within(OF_GO_PEERS, "Go peers find all members", network::isComplete);
        scenario.allBlocksArriveWithin(PROMISED);
    }

    /** The elections that follow the faults must not interrupt the blocks. A Go peer gets each one from the Grapevine peers, by a push or by asking. */
    private static void keepsDelivering(DeliveryFaults faults) {
        Scenario scenario = faults.scenario();
        for (int block = 0; block < 9; block++) {
            faults.orderBlock();
            scenario.within(
                    promised(faults),
                    "Grapevine peers have the block",
                    () -> faults.grapevinePeers().stream().allMatch(SimulatedPeer::hasEverything));
            scenario.allBlocksArriveWithin(PROMISED);
            scenario.network().run(Duration.ofSeconds(block));
        }
        assertThat(scenario.peers()).as("all peers stay ready").allMatch(DeliveryGuaranteeTest::isReady);
    }

    private static void savesConnections(DeliveryFaults faults) {
        SimulatedNetwork network = faults.scenario().network();
        // Only a block ends the doubt about an orderer that has withheld one.
        faults.scenario().order(6, Duration.ofSeconds(10));
        if (!faults.isEveryPeerALeader()) {
            assertThat(network.leaders())
                    .as("leaders")
                    .hasSizeBetween(1, faults.zones() + (faults.hasTwoElections() ? 1 : 0));
            boolean goLeads = !faults.grapevinePeers().containsAll(network.leaders());
            // Unlike a real one, a modelled Go leader that has trailed steps down and keeps its stream.
            List<SimulatedPeer> goFollowers = network.peers().stream()
                    .filter(peer -> !faults.grapevinePeers().contains(peer) && !peer.isLeader())
                    .toList();
            assertThat(network.ordering().readers())
                    .filteredOn(
                            reader -> !SimulatedNetwork.addresses(goFollowers).contains(reader))
                    .as("Deliver streams")
                    .hasSizeLessThanOrEqualTo(faults.zones() + (goLeads ? 1 : 0));
        }
    }

    private static boolean isSeenBy(List<SimulatedPeer> all, SimulatedPeer peer) {
        return all.stream()
                .filter(other -> other != peer)
                .allMatch(other -> other.channel().orElseThrow().peers().stream()
                        .anyMatch(seen -> seen.pkiId().equals(peer.pkiId())));
    }

    private static boolean isReady(SimulatedPeer peer) {
        Conditions conditions = new Conditions(peer.channel().orElseThrow().id());
        new HealthWatch(peer.loop(), peer.node(), channel -> Optional.of(conditions)).report();
        return peer.node().rejoin().waitsFor().isEmpty() && conditions.rule(Operation.READY) == Rule.YES;
    }
}
