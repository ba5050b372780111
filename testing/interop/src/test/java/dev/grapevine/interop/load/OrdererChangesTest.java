package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The leader among the orderers dies again and again under load, and each peer has its blocks from the orderers, as in Fabric's
 * sample configuration. It goes on for {@code -Dinterop.load}, such as {@code PT1H}; for one change where that is not given.
 */
@FabricScenario
class OrdererChangesTest {
    private static final Duration DURATION = Duration.parse(System.getProperty("interop.load", "PT0S"));
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration LEADERLESS = Duration.ofMinutes(2);

    /** Submissions, one a second, between two deaths. */
    private static final int ROUNDS = 60;

    private static final Map<String, String> FROM_ORDERERS = Map.of(
            "LAB_GOSSIP", "false",
            "CORE_PEER_GOSSIP_USELEADERELECTION", "false",
            "CORE_PEER_GOSSIP_ORGLEADER", "true",
            "CORE_PEER_GOSSIP_STATE_ENABLED", "false",
            "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "false",
            "CORE_PEER_DELIVERYCLIENT_POLICY", "cluster");

    private Duration latest = Duration.ZERO;

    @Test
    void theNodeHasEveryBlockSoonWhoeverLeads() {
        Map<String, String> several = new LinkedHashMap<>(FROM_ORDERERS);
        several.putAll(OrderingService.several());
        try (FabricNetwork network = FabricNetwork.start("orderer-changes", several)) {
            OrderingService orderers = network.ordering();
            GrapevineNode node = network.joinGrapevine();
            long end = System.nanoTime() + DURATION.toNanos();
            int changes = 0;
            do {
                for (int round = 0; round < ROUNDS; round++) {
                    orderers.submit(orderers.entrance(), 10, 1000);
                    Await.pause(Duration.ofSeconds(1));
                    awaitAll(orderers, node);
                }
                String leader = orderers.awaitLeader();
                orderers.kill(leader);
                String other = orderers.anotherThan(leader);
                orderers.submit(orderers.address(other), 10, 1000);
                orderers.awaitLeader();
                orderers.submit(orderers.entrance(), 10, 1000);
                awaitAll(orderers, node);
                changes++;
                orderers.start(leader);
                Await.until(
                        LEADERLESS,
                        leader + " has what it missed",
                        () -> orderers.height(leader) >= orderers.height(other));
            } while (System.nanoTime() < end);
            long height = node.height();
            Figures.note(
                    "leaders among the orderers died %d times, %d blocks: our node latest by"
                            .formatted(changes, height),
                    latest);
            FabricNetwork.awaitHeight(SOON, height, network.goPeers());
            assertThat(network.peer0().block(height - 1).getHeader())
                    .isEqualTo(node.block(height - 1).getHeader());
            assertThat(latest).isLessThan(SOON);
        }
    }

    /** Our node has what any orderer has. */
    private void awaitAll(OrderingService orderers, GrapevineNode node) {
        long height =
                orderers.names().stream().mapToLong(orderers::height).max().orElseThrow();
        Duration late = FabricNetwork.awaitHeight(LEADERLESS, height, List.of(node));
        latest = late.compareTo(latest) > 0 ? late : latest;
    }
}
