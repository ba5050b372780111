package dev.grapevine.peer.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.node.Await;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.TestNetwork;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("full")
class WarmingPeerTest {
    @Test
    void leavesItsClientsToASiblingOnlyWhileThatIsReady(@TempDir Path directory) throws Exception {
        try (TestNetwork network = new TestNetwork(directory)) {
            GossipPeer sibling = network.startMembers(1).get(0);
            GossipPeer peer = heldBeside(sibling, network);

            sibling.close();
            Await.until(
                    "the peer is alone",
                    () -> peer.peers(TestNetwork.CHANNEL).join().isEmpty());
            assertThat(peer.readiness().join()).isEmpty();
        }
    }

    @Test
    void servesTheClientsThatComeAlthoughItIsUnready(@TempDir Path directory) throws Exception {
        try (TestNetwork network = new TestNetwork(directory)) {
            GossipPeer peer = heldBeside(network.startMembers(1).get(0), network);
            ManagedChannel connection = network.connect("localhost:" + peer.port());
            try {
                var gateway = GatewayGrpc.newBlockingStub(connection);
                // Siblings relay submissions too.
                assertThatThrownBy(() -> gateway.submit(SubmitRequest.getDefaultInstance()))
                        .hasMessageStartingWith("INVALID_ARGUMENT");
                assertThat(peer.warmUpHold().isHolding()).isTrue();

                assertThatThrownBy(() -> gateway.evaluate(EvaluateRequest.getDefaultInstance()))
                        .hasMessageStartingWith("INVALID_ARGUMENT");
                assertThat(peer.readiness().join()).isEmpty();
            } finally {
                connection.shutdownNow();
            }
        }
    }

    private static GossipPeer heldBeside(GossipPeer sibling, TestNetwork network) throws Exception {
        Await.until("the sibling is ready", () -> sibling.readiness().join().isEmpty());
        PeerOptions options = network.options(1, TestNetwork.freeAddress())
                .with("peer.gossip.bootstrap", "localhost:" + sibling.port());
        try (GossipPeer before = network.start(options)) {
            before.join(network.genesis).join().value();
            Await.until(
                    "they have met",
                    () -> !before.peers(TestNetwork.CHANNEL).join().isEmpty());
        }
        Files.createFile(
                options.nodeOptions().storage().resolve("lifecycle/chaincodes/unused." + "0".repeat(64) + ".tar.gz"));

        GossipPeer peer = network.start(options);
        peer.warmUpHold().request();
        Await.eventually(() ->
                assertThat(peer.readiness().join()).singleElement().asString().contains("is warming up"));
        return peer;
    }
}
