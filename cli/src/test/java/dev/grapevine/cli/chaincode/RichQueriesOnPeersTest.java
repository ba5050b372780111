package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.access.QueryPage;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.admin.ChaincodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes and rich queries as an operator meets them, on running peers that are told of CouchDB. */
@Tag("system")
class RichQueriesOnPeersTest {
    private static final String BY_SIZE = "{\"selector\":{\"size\":{\"$gt\":1}},\"sort\":[{\"size\":\"desc\"}]}";
    private static final String INDEX = "{\"index\":{\"fields\":[\"size\"]},\"ddoc\":\"d\",\"name\":\"size\"}";

    @TempDir
    static Path folder;

    @AutoClose
    private static ChaincodeNetwork network;

    private static ScriptedChaincode shop;

    private static int port;

    @BeforeAll
    static void start() throws IOException {
        network = new ChaincodeNetwork(folder, StateDatabase.COUCHDB);
        write("META-INF/statedb/couchdb/indexes/size.json", INDEX);
        write("META-INF/statedb/couchdb/collections/ours/indexes/" + "a-long-name-".repeat(6) + ".json", INDEX);
        Path collections = write("collections.json", "[{\"name\":\"ours\",\"policy\":\"OR('Org1MSP.member')\"}]");
        port = Ports.free();
        shop = new ScriptedChaincode(
                network.deploy(
                        "shop",
                        port,
                        "--policy=OR('Org1MSP.peer')",
                        "--collections=" + collections,
                        "--indexes=" + folder.resolve("META-INF")),
                port);
        invoke("put", "a", "{\"size\": 2.0, \"colour\": \"red\"}");
        invoke("put", "b", "{\"size\": 3}");
        invoke("put", "c", "{\"size\": 1}");
        invoke("keep", "ours", "p", "{\"size\": 7}");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        shop.close();
    }

    private static Path write(String path, String content) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return Files.writeString(folder.resolve(path), content);
    }

    private static void invoke(String... words) {
        CommandRun run = network.org1.run(
                "invoke",
                Stream.concat(Stream.of("-n", "shop"), Stream.of(words)).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private static CommandRun query(int organisation, String... words) {
        MemberFiles admin = network.material.user(organisation, "Admin");
        Stream<String> call = Stream.of(
                "ledger",
                "query",
                "-c",
                CHANNEL.name(),
                "-n",
                "shop",
                "--peer=" + network.org1.address,
                "--msp-dir=" + admin.msp(),
                "--tls-cert=" + admin.tls().resolve("client.crt"),
                "--tls-key=" + admin.tls().resolve("client.key"),
                "--msp-id=" + admin.mspId(),
                "--tls-ca=" + network.org1.files().resolve("tls/ca.crt"));
        return CommandRun.of(Stream.concat(call, Stream.of(words)).toArray(String[]::new));
    }

    @Test
    void theCommandShowsResultsInTheOrderOfTheDeployedIndex() {
        assertThat(query(1, BY_SIZE).out().lines())
                .containsExactly("b\t{\"size\":3}", "a\t{\"colour\":\"red\",\"size\":2}");
        assertThat(query(1, BY_SIZE, "--limit=1").out().lines()).hasSize(1);
    }

    @Test
    void onlyMembersQueryACollection() {
        assertThat(query(1, BY_SIZE, "--collection=ours").out().lines()).containsExactly("p\t{\"size\":7}");
        assertThat(query(2, BY_SIZE, "--collection=ours").err()).contains("only members of collection 'ours'");
    }

    @Test
    void anExplanationNamesTheIndexTheDocumentsReadAndTheIndexThatWouldHelp() {
        eventually(() -> assertThat(query(1, "{\"selector\":{\"size\":3}}", "--explain")
                        .out()
                        .lines())
                .containsExactly(
                        "index           d/size (a range of the index)", "documents read  1", "results         1"));
        assertThat(query(1, "{\"selector\":{\"colour\":\"red\"}}", "--explain").out())
                .contains("_all_docs (a full scan)", "documents read  3", "{\"index\":{\"fields\":[\"colour\"]}");
        assertThat(query(1, "{\"selector\":{},\"sort\":[\"colour\"]}").err())
                .contains(
                        "No index exists for this sort",
                        "This index would serve: {\"index\":{\"fields\":[\"colour\"]}");
        assertThat(network.org1.meters.scrape()).containsPattern("ledger_queries\\{.*access=\"full_scan\"");
    }

    @Test
    void anApplicationReadsPages() {
        ChannelLedger ledger = network.org1.running.ledger(CHANNEL);

        QueryPage<KeyValue> first = ledger.query("shop", BY_SIZE, 1, "").join();
        QueryPage<KeyValue> rest =
                ledger.query("shop", BY_SIZE, 5, first.bookmark()).join();

        assertThat(first.results()).extracting(KeyValue::key).containsExactly("b");
        assertThat(rest.results()).extracting(KeyValue::key).containsExactly("a");
        assertThat(rest.bookmark()).isEmpty();
    }

    @Test
    void deployKeepsTheIndexesOfTheApprovedPackageAndRefusesAnInvalidOne() throws IOException {
        write("wrong/statedb/couchdb/indexes/size.json", INDEX.replace("fields", "field"));

        assertThat(network.org1.deploy("shop", port).path("done")).isEmpty();
        assertThat(network.org1
                        .run("deploy", "-n", "shop", "--indexes=" + folder.resolve("wrong"))
                        .err())
                .contains(
                        "invalid index definition: META-INF/statedb/couchdb/indexes/size.json",
                        "unknown member \"field\"");
    }

    @Test
    void aPeerReportsAnInvalidIndexInAPackageThatWasMadeElsewhere() throws IOException {
        network.deploy("untidy", Ports.free());
        ByteString file = ServicePackage.of(
                "untidy_2",
                "{\"address\":\"localhost:1\"}",
                new TreeMap<>(Map.of("statedb/couchdb/indexes/broken.json", ByteString.copyFromUtf8("{"))));
        try (Connection connection = network.org1.connect()) {
            LifecycleClient lifecycle = new LifecycleClient(connection, CHANNEL.name());
            String id = PackageId.of("untidy_2", file).text();
            lifecycle.install(id, file);
            var approval = lifecycle.committed("untidy").orElseThrow().toBuilder();
            approval.getSourceBuilder().getLocalPackageBuilder().setPackageId(id);
            lifecycle.approve(approval.build());

            eventually(
                    () -> assertThat(new AdminClient(connection)
                                    .status(CHANNEL.name(), refusal -> {})
                                    .orElseThrow()
                                    .getChaincodesList())
                            .flatExtracting(ChaincodeStatus::getInvalidIndexesList)
                            .containsExactly(
                                    "META-INF/statedb/couchdb/indexes/broken.json: the definition is not JSON: it has a syntax error near byte 1"));
        }
    }
}
