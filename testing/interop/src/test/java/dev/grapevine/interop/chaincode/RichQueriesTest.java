package dev.grapevine.interop.chaincode;

import static dev.grapevine.interop.chaincode.DocumentPrograms.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.load.Seed;
import dev.grapevine.ledger.query.RandomQueries;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A Go peer with a real CouchDB and a Grapevine peer get the same proposals, and have to sign the same bytes. {@code -Dinterop.operations} says
 * how many random operations are made.
 */
@FabricScenario
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RichQueriesTest {
    private static final int OPERATIONS = Integer.getInteger("interop.operations", 20_000);
    private static final int WRITES = 100;
    private static final int READ_PROPOSALS = 20;
    private static final int READS = 15;
    private static final int GO_PORT = 17151;
    private static final int SAMPLE_PORT = 17193;

    @AutoClose
    private static CouchDbLab lab;

    private final Random random = Seed.of("rich queries");
    private final RandomQueries inputs = new RandomQueries(random.nextLong());

    @BeforeAll
    static void start() throws IOException {
        lab = new CouchDbLab("rich-queries");
    }

    @Test
    @Order(2)
    void randomOperationsGiveEqualPayloadsAlsoAfterATakeover() throws IOException {
        ChaincodeServer server =
                new ChaincodeServer(lab.deploy("random", ChaincodeServer.PORT, lab.indexes(RandomQueries.INDEXES)));
        try (server) {
            int operations = 0;
            long refused = 0;
            for (; operations < OPERATIONS; operations += WRITES + READ_PROPOSALS * READS) {
                lab.submit(
                        "random",
                        "documents",
                        Stream.generate(this::write).limit(WRITES).toList());
                for (int proposal = 0; proposal < READ_PROPOSALS; proposal++) {
                    String answers = lab.evaluate(
                            "random",
                            "documents",
                            Stream.generate(this::read).limit(READS).toList());
                    refused += answers.lines()
                            .filter(line -> line.contains(" failed: "))
                            .count();
                }
            }
            assertThat(refused).as("reads that both peers have refused").isLessThan(operations / 10);
            lab.assertEqualCommitHashes();
            Figures.note(
                    "rich queries",
                    operations + " operations with equal payloads, " + refused + " of them refused by both");
            takeOver();
        }
    }

    /** The peer that replaces the Go peer answers queries as that peer did, without its CouchDB. */
    private void takeOver() {
        List<String> queries = Stream.generate(this::read)
                .filter(read -> read.startsWith("query"))
                .limit(100)
                .toList();
        GatewayClient.Proposed proposed = lab.propose("random", "documents", queries);
        ByteString expected = lab.endorse(lab.theirs, proposed).getPayload();
        lab.couchDb.close();
        lab.ours.stop();
        lab.network.peer0().stop();
        GrapevineNode successor = lab.network.nodeInPlaceOf(lab.network.peer0(), GO_PORT);
        successor.start(lab.couchDb.variables());
        try (Connection connection = successor.organisation().connectAs("User1", successor)) {
            // The successor refuses proposals with an error until it has rebuilt the state.
            Await.eventually(
                    Duration.ofMinutes(2),
                    () -> assertThatCode(() -> assertThat(EndorserGrpc.newBlockingStub(connection.channel())
                                            .processProposal(proposed.signed())
                                            .getPayload())
                                    .isEqualTo(expected))
                            .doesNotThrowAnyException());
        }
    }

    private String space() {
        return random.nextInt(4) == 0 ? CouchDbLab.COLLECTION : "";
    }

    private String write() {
        return switch (random.nextInt(20)) {
            case 0 -> operation("purge", CouchDbLab.COLLECTION, inputs.key());
            case 1, 2 -> operation("put", space(), inputs.key(), "");
            case 3 -> operation("put", space(), random.nextBoolean() ? "_key" : "key", "{\"_id\":1}");
            default -> operation("put", space(), inputs.key(), inputs.document().replace('\'', '"'));
        };
    }

    private String read() {
        String space = space();
        int size = space.isEmpty() && random.nextInt(3) == 0 ? 1 + random.nextInt(20) : 0;
        int pages = size == 0 ? 1 : 2;
        return switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> operation("get", space, inputs.key());
            case 4 -> operation("range", space, inputs.key(), inputs.key(), size, pages);
            default -> operation("query", space, inputs.query().replace('\'', '"'), size, pages);
        };
    }

    @Test
    @Order(1)
    void theSampleForLedgerQueriesRunsUnmodified() throws IOException {
        assumeTrue(ShimProcesses.samples().isPresent(), ShimProcesses.MISSING);
        Path sample =
                ShimProcesses.samples().orElseThrow().resolve("asset-transfer-ledger-queries/chaincode-javascript");
        String ofTom =
                "{\"selector\":{\"docType\":\"asset\",\"owner\":\"Tom\"},\"use_index\":[\"_design/indexOwnerDoc\",\"indexOwner\"]}";
        try (ShimProcesses shims = new ShimProcesses(lab.network)) {
            shims.node(sample, SAMPLE_PORT, lab.deploy("ledger", SAMPLE_PORT, sample.resolve("META-INF")), Map.of());
            lab.submit("ledger", "InitLedger", List.of());
            lab.submit("ledger", "CreateAsset", List.of("asset7", "yellow", "5", "Tom", "1300"));
            lab.submit("ledger", "TransferAsset", List.of("asset2", "Tom"));
            lab.submit("ledger", "TransferAssetByColor", List.of("yellow", "Michel"));
            lab.submit("ledger", "DeleteAsset", List.of("asset3"));

            assertThat(lab.evaluate("ledger", "QueryAssetsByOwner", List.of("Michel")))
                    .contains("asset4", "asset6", "asset7");
            assertThat(lab.evaluate("ledger", "QueryAssets", List.of(ofTom))).contains("asset1", "asset2");
            String first = lab.evaluate("ledger", "QueryAssetsWithPagination", List.of(ofTom, "1", ""));
            String bookmark =
                    new ObjectMapper().readTree(first).findValue("bookmark").asText();
            assertThat(lab.evaluate("ledger", "QueryAssetsWithPagination", List.of(ofTom, "1", bookmark)))
                    .contains("asset2");
            assertThat(lab.evaluate("ledger", "GetAssetsByRangeWithPagination", List.of("asset2", "asset6", "5", "")))
                    .contains("asset4");
            assertThat(lab.evaluate("ledger", "GetAssetHistory", List.of("asset7")))
                    .contains("Tom", "Michel");
            lab.assertEqualCommitHashes();
        }
    }
}
