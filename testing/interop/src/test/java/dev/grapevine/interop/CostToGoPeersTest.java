package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.BlockDelays;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.Leadership;
import dev.grapevine.interop.lab.PeerCost;
import dev.grapevine.interop.lab.SteadyLoad;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Go peers beside our node see everybody all the time and do not complain. It runs for {@code -Dinterop.beside}, such as {@code PT1H}, and
 * notes what each Go peer used in every stretch of five minutes; with {@code -Dinterop.go=true} a Go peer is in our node's place,
 * to compare.
 */
@FabricScenario
class CostToGoPeersTest {
    private static final Duration DURATION = Duration.parse(System.getProperty("interop.beside", "PT1M"));
    private static final Duration STRETCH = Duration.ofMinutes(5);
    private static final int OTHERS = 3;

    /** Membership and elections are over by then, and what is said of peers whose identity is still on its way. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    @Test
    void goPeersSeeEverybodyAndDoNotComplain() {
        try (FabricNetwork network =
                        FabricNetwork.start(GrapevineNode.GO_INSTEAD ? "go-beside-go" : "grapevine-beside-go");
                SteadyLoad load = SteadyLoad.on(network, Duration.ofSeconds(3))) {
            network.joinGrapevine();
            Leadership.awaitOne(network.org1());
            Await.until(
                    Duration.ofMinutes(1),
                    "everybody sees everybody",
                    () -> missing(network).isEmpty());
            Await.pause(SETTLING);
            network.goPeers().forEach(peer -> peer.log().mark());
            long begun = System.nanoTime();
            while (System.nanoTime() - begun < DURATION.toNanos()) {
                pass(network, DURATION.compareTo(STRETCH) < 0 ? DURATION : STRETCH);
            }
            load.stop();
            network.goPeers().forEach(peer -> noteDelays(peer, network));
            assertThat(network.goPeers())
                    .as("Go peers that took somebody for dead")
                    .noneMatch(peer -> peer.log().says("expireDeadMembers"));
            assertThat(complaints(network)).as("warnings about peer2.org1").isEmpty();
        }
    }

    private static void pass(FabricNetwork network, Duration stretch) {
        Map<GoPeer, PeerCost> before = costs(network);
        long begun = System.nanoTime();
        Await.pause(stretch);
        Duration passed = Duration.ofNanos(System.nanoTime() - begun);
        costs(network).forEach((peer, cost) -> note(peer, cost.perSecondSince(before.get(peer), passed)));
    }

    private static Map<GoPeer, PeerCost> costs(FabricNetwork network) {
        return network.goPeers().stream().collect(Collectors.toMap(peer -> peer, PeerCost::of));
    }

    private static List<String> missing(FabricNetwork network) {
        return network.goPeers().stream()
                .filter(peer ->
                        peer.metric("gossip_membership_total_peers_known").orElse(OTHERS) != OTHERS)
                .map(peer -> peer + " at height " + peer.metric("ledger_blockchain_height"))
                .toList();
    }

    private static void noteDelays(GoPeer peer, FabricNetwork network) {
        List<Duration> delays = BlockDelays.of(peer, network);
        assertThat(delays).isNotEmpty();
        note(
                peer,
                "%d blocks committed after p50 %d, p99 %d, max %d ms"
                        .formatted(
                                delays.size(),
                                delays.get(delays.size() / 2).toMillis(),
                                delays.get(delays.size() * 99 / 100).toMillis(),
                                delays.get(delays.size() - 1).toMillis()));
    }

    private static void note(GoPeer peer, String figure) {
        Figures.note((GrapevineNode.GO_INSTEAD ? "among Go peers alone: " : "beside our node: ") + peer, figure);
    }

    private static List<String> complaints(FabricNetwork network) {
        return network.goPeers().stream()
                .flatMap(peer -> List.of(
                                network.grapevine().address(),
                                network.grapevine().pkiId())
                        .stream()
                        .flatMap(name -> peer.log().warnings(name).stream()))
                .toList();
    }
}
