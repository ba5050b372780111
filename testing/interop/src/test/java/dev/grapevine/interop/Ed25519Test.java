package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.interop.lab.ChainComparison;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Genesis;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Org1 has Ed25519 keys for gossip, transactions and TLS, Org2 those that all releases know. */
@FabricScenario
class Ed25519Test {
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void aNodeWithEd25519KeysIsAMemberLikeAnyOther() {
        FabricNetwork prepared = FabricNetwork.prepare("ed25519", Map.of("LAB_ORDERING", "raft"));
        assumeTrue(prepared.isFabric3(), "Fabric v2.5 knows no Ed25519 keys");
        Genesis.ed25519(prepared);
        try (FabricNetwork network = prepared) {
            network.up();
            GrapevineNode node = network.joinGrapevine();
            Await.until(
                    SOON,
                    "Go peers of both organisations list our node",
                    () -> network.goPeers().stream().allMatch(peer -> network.lists(peer, node.address())));
            // Messages of Org2's peer from before our node is in the channel, and may talk to it, do not count.
            network.goPeers().forEach(peer -> peer.log().mark());
            network.submit(20, 500);
            FabricNetwork.awaitHeight(SOON, 3, List.of(node));
            FabricNetwork.awaitHeight(SOON, 3, network.goPeers());
            ChainComparison.assertSameChain(network.peer0OfOrg2(), node, 3);
            assertThat(network.goPeers())
                    .allSatisfy(peer -> assertThat(peer.log().warnings(node.pkiId()))
                            .as("warnings of %s about our node", peer)
                            .isEmpty());
        }
    }
}
