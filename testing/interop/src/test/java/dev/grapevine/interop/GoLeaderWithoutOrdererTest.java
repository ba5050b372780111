package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.ChainComparison;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.Leadership;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The elected Go leader reaches no orderer. It has the lowest PKI-ID, so it keeps its place. */
@FabricScenario
class GoLeaderWithoutOrdererTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void theGoPeersGetTheirBlocksThroughAStandIn() {
        try (FabricNetwork network = FabricNetwork.start("stand-in")) {
            // Org2's peer stays down, because it would serve the blocks by state transfer.
            network.goPeers().forEach(GoPeer::stop);
            network.cutGoPeersOffFromTheOrderer();
            GoPeer leader = network.peer1();
            leader.start();
            Leadership.await(leader, List.of(leader));
            network.peer0().start();
            network.submit(10, 1000);
            network.ordering().awaitHeight(2);
            assertThat(leader.height()).isEqualTo(1);

            GrapevineNode node = network.joinGrapevine(network.connected());
            FabricNetwork.awaitHeight(SOON, 2, network.org1());
            Leadership.awaitSettled(leader, network.org1());
            long height = node.height() + 1;
            network.submit(10, 1000);

            FabricNetwork.awaitHeight(SOON, height, network.org1());
            assertThat(Leadership.leaders(network.org1())).isEqualTo(List.of(leader));
            assertThat(node.log().says("Standing in for the leader")).isTrue();
            ChainComparison.assertSameChain(leader, node, height);
        }
    }
}
