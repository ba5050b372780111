package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.node.server.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code chaincode} commands with the files, arguments and habits that users bring from Fabric. */
@Tag("system")
class ChaincodeCommandsTest {
    private static final String OWN = "--policy=OR('Org1MSP.peer')";

    @TempDir
    static Path directory;

    @AutoClose
    private static ChaincodeNetwork network;

    private static ChaincodeNetwork.Peer org1;

    /** Has version 2.0, a policy of its own and a collection. Both organisations run it. */
    private static ScriptedChaincode shop;

    @BeforeAll
    static void start() throws IOException {
        network = new ChaincodeNetwork(directory);
        org1 = network.org1;
        Path collections = Files.writeString(
                directory.resolve("collections.json"),
                "[{\"name\": \"prices\", \"policy\": \"OR('Org1MSP.member')\"}]");
        int port = Ports.free();
        shop = new ScriptedChaincode(
                network.deploy("shop", port, "-v", "2.0", OWN, "--collections=" + collections), port);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        shop.close();
    }

    private static CommandRun succeed(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }

    private static String fail(CommandRun run) {
        assertThat(run.exitCode()).as(run.out()).isNotZero();
        return run.err();
    }

    private static CommandRun shop(String command, String... words) {
        return org1.run(
                command,
                Stream.concat(Stream.of("-n", "shop"), Stream.of(words)).toArray(String[]::new));
    }

    private static String stored(String key) {
        return succeed(shop("query", "--json", "get", key))
                .json()
                .path("result")
                .asText();
    }

    private static List<String> changes(JsonNode deployed) {
        return deployed.path("changes")
                .valueStream()
                .map(change -> change.path("setting").asText() + " "
                        + change.path("to").asText())
                .toList();
    }

    @Test
    void aNewAddressLeavesTheDefinitionAlone() throws IOException {
        int port = Ports.free();

        JsonNode moved = network.org2.deploy("shop", port);

        assertThat(moved.path("sequence").asInt()).isEqualTo(1);
        assertThat(moved.path("package_id").asText()).startsWith("shop_2.0:");
        assertThat(changes(moved)).containsExactly("address localhost:" + port);
    }

    @Test
    void deployNamesTheIndexesThatItAddsOrDrops() throws IOException {
        Path metaInf = directory.resolve("META-INF");
        Path indexes = Files.createDirectories(metaInf.resolve("statedb/couchdb/indexes"));
        Path owner = Files.writeString(indexes.resolve("owner.json"), "{\"index\": {\"fields\": [\"owner\"]}}");
        int port = Ports.free();
        org1.deploy("indexed", port, "--indexes=" + metaInf);
        Files.move(owner, indexes.resolve("holder.json"));

        assertThat(changes(org1.deploy("indexed", port, "--indexes=" + metaInf)))
                .satisfiesExactly(
                        added -> assertThat(added).startsWith("index statedb/couchdb/indexes/holder.json file with"),
                        dropped -> assertThat(dropped).isEqualTo("index statedb/couchdb/indexes/owner.json none"));
    }

    @Test
    void aTemplateInPlaceOfTlsRequiredDoesNotSwitchTlsOff() {
        ByteString file = ServicePackage.of(
                "old", "{\"address\": \"shop:9999\", \"tls_required\": \"{{.tls}}\", \"root_cert\": \"{{.ca}}\"}");

        assertThat(ServiceConnection.in(file, warning -> {}).roots()).isEqualTo("{{.ca}}");
    }

    @Test
    void aNewPolicyLeavesThePackageAloneAndAnUnknownMspGetsAWarning() {
        String installed =
                succeed(shop("deploy", "--json")).json().path("package_id").asText();

        CommandRun run = succeed(shop("deploy", "--policy=OR('Org1MSP.peer', 'Org2Msp.peer')"));

        assertThat(run.out())
                .contains(
                        "sequence 2 in lab: approved\n",
                        "\n  policy: OR('Org1MSP.peer') -> OR('Org1MSP.peer', 'Org2Msp.peer')\n",
                        "-n shop -v 2.0 --policy",
                        installed)
                .doesNotContain("version:", "collection");
        assertThat(run.err()).contains("Org2Msp is not an MSP ID of channel lab, which has Org1MSP, Org2MSP");
    }

    @Test
    void aPackageThatAwaitsAnotherVersionIsNotKept() throws IOException {
        String running = network.deploy("stock", Ports.free());
        org1.deploy("stock", Ports.free(), "-v", "2.0");

        CommandRun run = succeed(org1.run("deploy", "-n", "stock", OWN));

        assertThat(run.out()).contains(running);
        assertThat(run.err()).contains("this replaces your organisation's approval of sequence 2; version: 2.0 -> 1.0");
        assertThat(succeed(network.strict.run("deploy", "-n", "stock", "--address=localhost:" + Ports.free()))
                        .err())
                .contains("does not have the package that your organisation has approved");
    }

    @Test
    void aNewAddressKeepsTlsAndAnApprovalThatIsNotCommittedYet() throws IOException {
        String ca = "--chaincode-ca=" + org1.files().resolve("tls/ca.crt");
        int port = Ports.free();
        org1.deploy("pending", Ports.free(), "-v", "3", "--init-required", OWN, ca);

        JsonNode moved = org1.deploy("pending", port);

        assertThat(changes(moved)).containsExactly("address localhost:" + port);
        assertThat(org1.deploy("pending", port, "-v", "3", "--init-required", OWN, ca)
                        .path("done"))
                .isEmpty();
    }

    @Test
    void deployStartsACommandAndWaitsUntilThePeerIsConnected() throws Exception {
        succeed(org1.run("deploy", "-n", "local", "--address=localhost:" + Ports.free()));
        Path told = directory.resolve("variables");
        String address = "--address=127.0.0.1:" + Ports.free();
        String script = "sleep 120 & echo $CORE_CHAINCODE_ID_NAME $CHAINCODE_SERVER_ADDRESS > \"$0\"; wait";
        String[] arguments = {
            "-n", "local", address, "--json", "--log=" + directory.resolve("log"), "--", "sh", "-c", script, "" + told
        };

        CompletableFuture<CommandRun> deploying = CompletableFuture.supplyAsync(
                () -> network.org2.run("deploy", arguments), task -> new Thread(task).start());
        eventually(() -> assertThat(told).content().endsWith("\n"));
        String[] variables = Files.readString(told).strip().split(" 127.0.0.1:", 2);
        try (ScriptedChaincode local = new ScriptedChaincode(variables[0], Integer.parseInt(variables[1]))) {
            JsonNode deployed = succeed(deploying.join()).json();

            assertThat(deployed.path("pids"))
                    .as("the shell and its child")
                    .map(pid -> ProcessHandle.of(pid.asLong()).map(ProcessHandle::destroy))
                    .hasSize(2);
            assertThat(local.streams).hasPositiveValue();
            assertThat(deployed.path("connected").asBoolean()).isTrue();
            assertThat(succeed(network.org2.run("deploy", arguments)).json().has("pids"))
                    .as("it runs already")
                    .isFalse();
        }
    }

    @Test
    void aCommandThatExitsIsReportedWithItsOutputAndNothingIsDeployed() {
        String log = "--log=" + directory.resolve("broken.log");

        assertThat(fail(org1.run("deploy", "-n", "broken", log, "--", "sh", "-c", "echo no such class; exit 3")))
                .contains("the chaincode's command exited with code 3", "no such class");
        assertThat(fail(org1.run("deploy", "-n", "broken", "stray"))).contains("'stray'");
        assertThat(succeed(org1.run("list")).out()).doesNotContain("broken");
        assertThat(succeed(network.org2.run("list")).out()).doesNotContain("not yet committed");
    }

    @Test
    void argumentsReachTheContractAsTheyWereTyped() throws IOException {
        String handle = "@" + Files.writeString(directory.resolve("maria"), "private-note");
        String pem = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----";

        succeed(shop("invoke", "put", handle, pem, "--json"));

        assertThat(stored(handle)).isEqualTo(pem);
        assertThat(fail(shop("query", "get", "private-note", "--transiet=a=b"))).contains("Unknown option");
        assertThat(stored("private-note")).isEmpty();
    }

    @Test
    void invokeTakesFabricsJsonAndTheEndorsingOrganisations() {
        succeed(shop("invoke", "--endorsing-orgs=Org1MSP", "{\"Args\":[\"put\",\"\\u0000color\\u0000\",\"blue\"]}"));

        assertThat(stored("\\u0000color\\u0000")).isEqualTo("blue");
        assertThat(fail(shop("invoke", "--endorsing-orgs=Org3MSP", "put", "a", "b")))
                .contains("Org3MSP");
    }

    @Test
    void aResultThatIsNotTextLosesNothing() throws IOException {
        String[] genesis = {"-n", "qscc", "GetBlockByNumber", "lab", "0", "--json"};
        byte[] block = HexFormat.of()
                .parseHex(succeed(org1.run("query", genesis))
                        .json()
                        .path("result_hex")
                        .asText());
        assertThat(Block.parseFrom(block).getData().getDataCount()).isOne();

        PrintStream stdout = System.out;
        ByteArrayOutputStream raw = new ByteArrayOutputStream();
        System.setOut(new PrintStream(raw, true, StandardCharsets.UTF_8));
        try {
            genesis[genesis.length - 1] = "--raw";
            succeed(org1.run("query", genesis));
        } finally {
            System.setOut(stdout);
        }
        assertThat(raw.toByteArray()).isEqualTo(block);
    }

    @Test
    void aSecondJoinIsRefusedInFabricsWords() {
        try (Connection connection = org1.connect()) {
            PeerClient peer = new PeerClient(connection);
            ByteString genesis = peer.block("lab", 0).toByteString();

            assertThatThrownBy(() -> peer.join(genesis))
                    .hasMessageContaining(
                            "cannot create ledger from genesis block: ledger [lab] already exists with state [ACTIVE]");
        }
    }

    @Test
    void errorsBeginWithTheirCause() throws IOException {
        int port = Ports.free();
        network.deploy("down", port);

        for (String command : List.of("invoke", "query")) {
            assertThat(fail(org1.run(command, "-n", "shpo", "get", "a")))
                    .containsPattern("(?m)^grapevine: chaincode shpo is not defined in channel lab, which has .*shop");
            assertThat(fail(org1.run(command, "-n", "down", "get", "a")))
                    .containsPattern("(?m)^grapevine: no chaincode answers at localhost:" + port);
        }
    }
}
