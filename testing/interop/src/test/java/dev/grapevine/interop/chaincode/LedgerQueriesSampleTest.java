package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Hyperledger's sample {@code asset-transfer-ledger-queries} as it is, chaincode and application, on two Grapevine peers without any CouchDB. */
@FabricScenario
class LedgerQueriesSampleTest {
    private static final String CHAINCODE = "asset-transfer-ledger-queries/chaincode-javascript";
    private static final String APPLICATION = "asset-transfer-ledger-queries/application-javascript";
    private static final int FIRST_PORT = 17300;

    @Test
    void theApplicationRunsUnmodified() throws IOException {
        assumeTrue(ShimProcesses.samples().isPresent(), ShimProcesses.MISSING);
        try (SamplesNetwork lab = new SamplesNetwork();
                ShimProcesses shims = new ShimProcesses(lab.network)) {
            lab.start("CouchDB");
            for (GrapevineNode node : lab.nodes) {
                int port = FIRST_PORT + lab.nodes.indexOf(node);
                List<String> arguments = List.of(
                        "-n",
                        "ledger",
                        "--address=127.0.0.1:" + port,
                        "--indexes=" + lab.sample(CHAINCODE).resolve("META-INF"));
                String deployed = lab.network.chaincodeCommand(node, "deploy", SamplesNetwork.CHANNEL, arguments);
                shims.node(lab.sample(CHAINCODE), port, ShimProcesses.packageId(deployed), Map.of());
                lab.settle();
            }
            lab.settle("ledger");
            lab.sample("test-application/javascript");
            lab.writeProfileAndWallet(APPLICATION);

            String said = lab.run(APPLICATION, Map.of(), "node", "app.js");

            assertThat(said)
                    .containsSubsequence("\"Max\" assets", "asset2", "next page", "asset4", "TransferAssetByColor")
                    .containsSubsequence("find all assets with owner(Michel)", "asset4", "asset6", "GetAssetHistory")
                    .containsSubsequence(
                            "Jin Soo's assets", "asset3", "GetAssetsByRangeWithPagination", "all tests completed")
                    .doesNotContain("failed", "FAILED");
        }
    }
}
