package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A peer that has replaced a Go peer loses its blocks and its private data, and is repaired while it is stopped. */
@FabricScenario
class RepairTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String NAME = "private";
    private static final String COLLECTIONS = """
            [{"name": "shared", "policy": "OR('Org2MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 0},
             {"name": "org2", "policy": "OR('Org2MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 0}]
            """;

    @Test
    void fetchesBlocksFromAnOrdererOrAGoPeerAndImportsThePrivateDataAgain() throws Exception {
        try (FabricNetwork network = FabricNetwork.start("repair");
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GoPeer peer = network.peer0OfOrg2();
            chaincode.defineWithCollections(NAME, 1, network.peer0().address(), COLLECTIONS);
            Command.Result made = chaincode.keep(NAME, "on-go", peer, List.of("--waitForEvent"));
            assertThat(made.exit()).as(made.errors()).isZero();
            GrapevineNode node = network.takeOver(peer);
            Await.until(SOON, "the value is imported", () -> chaincode.has(NAME, "on-go", peer));
            long height = peer.height();

            network.peer0().stop();
            network.peer1().stop();
            lose(node, "blob");
            assertThat(node.command("ledger", "repair", "--stopped"))
                    .contains("of which " + height + " were fetched", "nothing is lost");

            network.peer0().start();
            network.ordering().names().forEach(network.ordering()::stop);
            lose(node, "blob", "private-sets", "private-keys", "transient", "go-results");
            Command.Result lossy = node.attempt("ledger", "repair", "--stopped");
            assertThat(lossy.output()).contains("of which " + height + " were fetched", "write sets are missing");

            node.start();
            Await.until(SOON, "the value is imported again", () -> chaincode.has(NAME, "on-go", peer));
            assertThat(peer.block(height - 1).getMetadata())
                    .isEqualTo(network.peer0().block(height - 1).getMetadata());
        }
    }

    private static void lose(GrapevineNode node, String... kinds) throws IOException {
        node.stop();
        // The check moves the content of the WAL into tables.
        assertThat(node.command("ledger", "repair", "--stopped")).contains("is intact");
        Map<String, List<Path>> files = FileDamage.kindsIn(node.data().resolve("ledgers/lab/chain"));
        for (String kind : kinds) {
            for (Path file : files.getOrDefault(kind, List.of())) {
                Files.delete(file);
            }
        }
    }
}
