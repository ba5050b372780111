package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.ledger.explain.InvalidTransactionLog;
import dev.grapevine.node.metrics.StatsdReporter;
import dev.grapevine.node.metrics.StatsdServer;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.RecordedNetwork;
import io.grpc.TlsServerCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Chaincodes on running peers, as administrators and clients meet them. What needs no running peer is held to recordings of Go peers. */
@Tag("system")
class ChaincodeOnPeersTest {
    private static final String EITHER = "--policy=OR('Org1MSP.peer', 'Org2MSP.peer')";

    @TempDir
    static Path folder;

    @AutoClose
    private static ChaincodeNetwork network;

    private static ChaincodeNetwork.Peer org1;
    private static ChaincodeNetwork.Peer org2;
    private static ChaincodeNetwork.Peer strict;

    /** Runs on all peers, and needs endorsements of both organisations. */
    @AutoClose
    private static ScriptedChaincode shop;

    private int port;

    @BeforeEach
    void choosePort() throws IOException {
        port = Ports.free();
    }

    @BeforeAll
    static void start() throws IOException {
        network = new ChaincodeNetwork(folder);
        org1 = network.org1;
        org2 = network.org2;
        strict = network.strict;
        int port = Ports.free();
        shop = new ScriptedChaincode(network.deploy("shop", port), port);
        org1.deploy("shop", port, "--install-on=" + strict.address);
    }

    private static String succeed(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().strip();
    }

    private static String fail(CommandRun run) {
        assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
        return run.err();
    }

    private static List<String> done(JsonNode deployed) {
        return deployed.path("done").valueStream().map(JsonNode::asText).toList();
    }

    private static JsonNode listed(ChaincodeNetwork.Peer peer, String name) {
        return peer.run("list", "--json")
                .json()
                .path("defined")
                .valueStream()
                .filter(entry -> entry.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The peer's own refusals have no payload, by which gateways know to ask another peer. */
    private static String refusal(CompletableFuture<ProposalResponse> answer) {
        assertThat(answer.join().getResponse().getStatus()).isEqualTo(500);
        assertThat(answer.join().getPayload()).isEmpty();
        assertThat(answer.join().hasEndorsement()).isFalse();
        return answer.join().getResponse().getMessage();
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(1, TimeUnit.MINUTES), "nothing has come");
    }

    @Test
    void statsdGetsTheNamesAndKindsThatAGoPeerSends() throws IOException {
        List<String> ofGo = Files.readAllLines(RecordedNetwork.path("go-peer/statsd.txt"));
        try (StatsdServer server = new StatsdServer();
                StatsdReporter unused = StatsdReporter.start(server.settings(), org1.meters)) {
            succeed(org1.run("invoke", "-n", "shop", "put", "plum", "blue"));

            eventually(() ->
                    assertThat(StatsdServer.differences(ofGo, server.lines())).isEmpty());
        }
    }

    @Test
    void bothOrganisationsEndorseAndTheMetricsAreFabrics() {
        assertThat(succeed(org1.run("invoke", "-n", "shop", "put", "apple", "red")))
                .startsWith("committed in block ");
        network.settle();

        assertThat(succeed(org2.run("query", "-n", "shop", "get", "apple"))).isEqualTo("red");
        assertThat(org2.meters.scrape())
                .contains(
                        "endorser_proposals_received ",
                        "endorser_successful_proposals ",
                        "endorser_proposal_duration_count{chaincode=\"shop\",channel=\"lab\",success=\"true\"}",
                        "chaincode_shim_requests_received{chaincode=\"shop_1.0:",
                        "\",channel=\"lab\",type=\"PUT_STATE\"}",
                        "ledger_transaction_count{chaincode=\"shop:1.0\",channel=\"lab\",transaction_type=\"ENDORSER_TRANSACTION\",validation_code=\"VALID\"}",
                        "ledger_transaction_count{chaincode=\"unknown\",channel=\"lab\",transaction_type=\"CONFIG\",validation_code=\"VALID\"} 1",
                        "success=\"true\",type=\"GET_STATE\"}",
                        "chaincode_launch_duration_count{chaincode=\"shop_1.0:");
    }

    @Test
    void aConflictIsExplainedAlikeToTheClientInTheLogByTheCommandAndInTheApi() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger warnings = (Logger) LoggerFactory.getLogger(InvalidTransactionLog.class);
        warnings.addAppender(log);
        try (Connection connection = org1.connect()) {
            GatewayClient gateway = new GatewayClient(connection, "lab");
            GatewayClient.Endorsed loser =
                    gateway.endorse(GatewayClient.Call.of("shop", List.of("get", "\0hot\0")), List.of());
            GatewayClient.Endorsed winner =
                    gateway.endorse(GatewayClient.Call.of("shop", List.of("put", "\0hot\0", "1")), List.of());
            long block = gateway.commit(winner);
            String reason =
                    "The transaction read the key \"\\u0000hot\\u0000\" of chaincode shop when it did not exist, but transaction "
                            + block + ":0 wrote it 1 block earlier. Transaction " + block + ":0 has the ID "
                            + winner.id() + ".";

            assertThatThrownBy(() -> gateway.commit(loser)).hasMessageEndingWith("MVCC_READ_CONFLICT. " + reason);
            assertThat(succeed(org1.ledger("explain", loser.id())))
                    .isEqualTo((block + 1) + ":0 MVCC_READ_CONFLICT " + loser.id() + "\n" + reason);
            assertThat(succeed(org1.ledger("conflicts"))).contains("chaincode shop", "\\u0000hot\\u0000");
            assertThat(fail(org1.ledger("explain", "absent"))).contains("has no transaction \"absent\"");
            assertThat(org1.running
                            .ledger(ChaincodeNetwork.CHANNEL)
                            .explain(loser.id())
                            .join()
                            .orElseThrow()
                            .reason())
                    .isEqualTo(reason);
            eventually(() -> assertThat(log.list)
                    .anyMatch(line -> line.getFormattedMessage().endsWith("reason=" + reason)));
        } finally {
            warnings.detachAppender(log);
        }
        network.settle();
    }

    @Test
    void aShadowFollowsTheDeliverServiceOfAPeer(@TempDir Path shadow) {
        CommandRun run = org1.command(
                List.of("shadow"), "--dir=" + shadow, "--state-database=leveldb", "--once", "--keep-free=0", "--json");

        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.json().path("channels").path(0).path("compared_hashes").asLong())
                .isEqualTo(org1.running.ledger(ChaincodeNetwork.CHANNEL).height() - 1);
    }

    @Test
    void errorsOfChaincodesAreNoSuccessfulProposals() {
        String before = successes();

        assertThat(org1.propose("shop", "keep", "undefined", "price", "7")
                        .join()
                        .getPayload())
                .isNotEmpty();
        assertThat(org1.propose("qscc", "GetBlockByNumber", "lab", "99999")
                        .join()
                        .hasEndorsement())
                .isFalse();
        refusal(org1.propose("absent", "get"));

        assertThat(successes()).isEqualTo(before);
        assertThat(org1.meters.scrape())
                .contains(
                        "{chaincode=\"shop\",channel=\"lab\",success=\"false\"}",
                        "{chaincode=\"qscc\",channel=\"lab\",success=\"false\"}",
                        "endorser_chaincode_instantiation_failures{chaincode=\"absent\",channel=\"lab\"} ");
    }

    private static String successes() {
        return org1.meters
                .scrape()
                .lines()
                .filter(line -> line.startsWith("endorser_successful_proposals "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("chaincode-lifecycle")
    @Tag("full")
    void deployDoesWhatIsLeftAndSaysWhoElseHasToApprove() {
        String first = succeed(org1.run("deploy", "-n", "steps", "--address=localhost:" + port, EITHER));
        assertThat(first)
                .contains(
                        "sequence 1 in lab: installed, approved\n",
                        "administrators of Org2MSP run:",
                        "grapevine chaincode deploy -c lab -n steps -v 1.0 --policy \"OR('Org1MSP.peer', 'Org2MSP.peer')\" --address");
        assertThat(succeed(org1.run("list")))
                .containsPattern("not yet committed:(\n  .*)*\n  steps, version 1.0, sequence 1");

        JsonNode again = org1.deploy("steps", port, EITHER);
        assertThat(done(again)).isEmpty();
        assertThat(first).endsWith(again.path("package_id").asText());
        assertThat(org2.announcedBy(org1)).doesNotContain("steps:1");

        assertThat(done(org2.deploy("steps", port, EITHER))).containsExactly("installed", "approved", "committed");
        eventually(() -> assertThat(org2.announcedBy(org1)).contains("steps:1"));
        assertThat(done(org1.deploy("steps", port, EITHER))).isEmpty();
        assertThat(org1.deploy("steps", port, "--policy=/Channel/Application/Endorsement")
                        .path("sequence")
                        .asInt())
                .as("another policy")
                .isEqualTo(2);
    }

    @Test
    @Tag("full")
    void anotherAddressIsApprovedWithoutANewDefinitionAndTheOldStreamEnds() throws Exception {
        int other = Ports.free();
        try (ScriptedChaincode old = new ScriptedChaincode(network.deploy("moving", port, EITHER), port)) {
            succeed(org1.run("query", "-n", "moving", "get", "key"));
            JsonNode moved = org1.deploy("moving", other, EITHER);
            org2.deploy("moving", other, EITHER);

            assertThat(done(moved)).containsExactly("installed", "approved");
            assertThat(moved.path("sequence").asInt()).isEqualTo(1);
            try (ScriptedChaincode current =
                    new ScriptedChaincode(moved.path("package_id").asText(), other)) {
                succeed(org1.run("query", "-n", "moving", "get", "key"));
                assertThat(current.streams.get()).isPositive();
            }
            eventually(() -> assertThat(old.streams).hasValue(0));
        }
    }

    @Test
    @Tag("chaincode-lifecycle")
    void aChaincodeIsInvokableOnceItIsInstalledAfterTheCommit() throws Exception {
        try (ScriptedChaincode late = new ScriptedChaincode(network.deploy("late", port), port)) {
            assertThat(refusal(strict.propose("late", "get", "key")))
                    .endsWith("exists, but chaincode is not installed");
            assertThat(listed(strict, "late").path("fault").asText()).contains("does not run on this peer");

            Path saved = folder.resolve("late.tar.gz");
            var deployed = org1.deploy("late", port, "--install-on=" + strict.address, "--save-package=" + saved);
            assertThat(done(deployed)).containsExactly("installed");
            assertThat(saved)
                    .hasDigest("SHA-256", deployed.path("package_id").asText().replace("late_1.0:", ""));

            assertThat(strict.propose("late", "get", "key").join().hasEndorsement())
                    .isTrue();
            eventually(() -> assertThat(org2.announcedBy(strict)).contains("late:1"));
        }
    }

    @Test
    @Tag("chaincode-lifecycle")
    @Tag("full")
    void aNewVersionHasToBeInitialisedAgainAndANewPolicyHasNot() throws Exception {
        try (ScriptedChaincode first = new ScriptedChaincode(network.deploy("boot", port, "--init-required"), port)) {
            assertThat(fail(org1.run("invoke", "-n", "boot", "put", "a", "1"))).contains("must call as init first");
            succeed(org1.run("invoke", "-n", "boot", "--init", "put", "a", "1"));
            network.deploy("boot", port, "--init-required", EITHER);
            succeed(org1.run("invoke", "-n", "boot", "put", "a", "2"));
        }
        try (ScriptedChaincode second =
                new ScriptedChaincode(network.deploy("boot", port, "--init-required", "-v", "2"), port)) {
            assertThat(fail(org1.run("invoke", "-n", "boot", "put", "a", "3")))
                    .contains("has not been initialized for this version");
        }
    }

    @Test
    @Tag("proposal-checks")
    void aCallerWhoIsNoWriterReadsTheChainAndInvokesNothing() {
        assertThat(fail(org1.runAs(strict.files(), "query", "-n", "shop", "get", "apple")))
                .contains("with policy [/Channel/Application/Writers]");
        succeed(org1.runAs(strict.files(), "query", "-n", "qscc", "GetChainInfo", "lab"));
        assertThat(org1.meters.scrape()).contains("endorser_proposal_acl_failures{chaincode=\"shop\",channel=\"lab\"}");
    }

    @Test
    @Tag("proposal-checks")
    void anOldProposalIsRefusedOnlyWhereThatIsConfigured() {
        Instant old = Instant.now().minus(Duration.ofMinutes(16));

        assertThat(org1.propose(old, "shop", "get", "apple").join().hasEndorsement())
                .isTrue();
        assertThatThrownBy(strict.propose(old, "shop", "get", "apple")::join)
                .hasMessageContaining("UNKNOWN: request unauthorized due to incorrect timestamp");
    }

    @Test
    @Tag("endorsement-results")
    void nothingIsEndorsedWhenPrivateDataReachesTooFewPeers() throws Exception {
        Path collections = Files.writeString(folder.resolve("collections.json"), """
                [{"name": "few", "policy": "OR('Org1MSP.member', 'Org2MSP.member')", "requiredPeerCount": 1, "maxPeerCount": 2},
                 {"name": "many", "policy": "OR('Org1MSP.member', 'Org2MSP.member')", "requiredPeerCount": 5, "maxPeerCount": 5}]""");
        try (ScriptedChaincode secrets =
                new ScriptedChaincode(network.deploy("secrets", port, "--collections=" + collections), port)) {
            assertThat(org1.propose("secrets", "keep", "few", "price", "7")
                            .join()
                            .hasEndorsement())
                    .isTrue();
            assertThat(refusal(org1.propose("secrets", "keep", "many", "price", "7")))
                    .startsWith("error in simulation: failed to distribute private collection, txID ");
            assertThat(org1.meters.scrape())
                    .contains(
                            "endorser_proposal_simulation_failures{chaincode=\"secrets\",channel=\"lab\"} 1",
                            "endorser_proposal_duration_count{chaincode=\"secrets\",channel=\"lab\",success=\"false\"} 1");
        }
    }

    @Test
    @Tag("chaincode-failures")
    @Tag("full")
    void aChaincodeThatHangsDelaysNoBlockAndIsNamed() throws Exception {
        try (ScriptedChaincode slow = new ScriptedChaincode(network.deploy("slow", port), port)) {
            org1.deploy("slow", port, "--install-on=" + strict.address);
            CompletableFuture<ProposalResponse> patient = org1.propose("slow", "hang");
            Runnable release = next(slow.hanging);
            succeed(org1.run("invoke", "-n", "shop", "put", "meanwhile", "1"));
            release.run();
            assertThat(patient.join().hasEndorsement()).isTrue();

            CompletableFuture<ProposalResponse> impatient = strict.propose("slow", "hang");
            assertThat(refusal(impatient))
                    .startsWith("chaincode slow has not answered within chaincode.executetimeout")
                    .endsWith("timeout expired while executing transaction");
            next(slow.hanging).run();
            assertThat(next(slow.errors)).endsWith("no ledger context");
            assertThat(listed(strict, "slow").path("fault").asText()).contains("restart it if it hangs");
            assertThat(strict.meters.scrape()).contains("chaincode_execute_timeouts{chaincode=\"slow_1.0:");
        }
    }

    @Test
    void aRunningTransactionDoesNotWaitForTheThreadsThatReadClients() throws Exception {
        try (ScriptedChaincode apart = new ScriptedChaincode(network.deploy("apart", port), port)) {
            CompletableFuture<ProposalResponse> call = org1.propose("apart", "hang");
            Runnable release = next(apart.hanging);

            network.whileNetworkThreadsAreBusy(() -> {
                release.run();
                eventually(
                        () -> assertThat(org1.meters.scrape().lines())
                                .contains(
                                        "endorser_proposal_duration_count{chaincode=\"apart\",channel=\"lab\",success=\"true\"} 1"));
            });

            assertThat(call.join().hasEndorsement()).isTrue();
        }
    }

    @Test
    @Tag("chaincode-failures")
    @Tag("full")
    void aChaincodeThatHangsGetsThePeersWholeLimitAndStarvesNoOther() throws Exception {
        int limit = ChaincodeNetwork.ORG2_CONCURRENCY;
        List<CompletableFuture<ProposalResponse>> calls = new ArrayList<>();
        try (ScriptedChaincode hog = new ScriptedChaincode(network.deploy("hog", port), port)) {
            Stream.generate(() -> org2.propose("hog", "hang")).limit(limit).forEach(calls::add);
            eventually(() -> assertThat(hog.hanging).hasSize(limit));

            assertThatThrownBy(org2.propose("hog", "get", "key")::join)
                    .hasMessageContaining("too many requests for /protos.Endorser, exceeding concurrency limit (10)");
            calls.add(org2.propose("shop", "hang"));
            next(shop.hanging).run();

            hog.hanging.forEach(Runnable::run);
            assertThat(calls).allMatch(call -> call.join().hasEndorsement());
            assertThat(org2.propose("hog", "get", "key").join().hasEndorsement())
                    .isTrue();
        }
    }

    @Test
    @Tag("chaincode-failures")
    void aChaincodeThatDiesOrTalksNonsenseFailsItsTransactionsAndIsConnectedAgain() throws Exception {
        String id = network.deploy("frail", port);
        CompletableFuture<ProposalResponse> lost;
        try (ScriptedChaincode frail = new ScriptedChaincode(id, port)) {
            assertThat(refusal(org1.propose("frail", "nonsense"))).endsWith("chaincode stream terminated");
            lost = org1.propose("frail", "hang");
            next(frail.hanging);
        }
        assertThat(refusal(lost)).startsWith("chaincode frail disconnected").endsWith("chaincode stream terminated");
        assertThat(fail(org1.run("query", "-n", "frail", "get", "key")))
                .contains(org1.address + " of Org1MSP", "no chaincode answers at localhost:" + port, "start it there");

        try (ScriptedChaincode again = new ScriptedChaincode(id, port)) {
            succeed(org1.run("query", "-n", "frail", "get", "key"));
            assertThat(listed(org1, "frail").path("connected").asBoolean()).isTrue();
        }
    }

    @Test
    void theGatewayTurnsToAnotherPeerWhileItsOwnChaincodeIsDown() throws Exception {
        org1.deploy("spare", Ports.free(), EITHER);
        try (ScriptedChaincode other = new ScriptedChaincode(
                org2.deploy("spare", port, EITHER).path("package_id").asText(), port)) {
            eventually(() -> assertThat(org1.announcedBy(org2)).contains("spare:1"));

            succeed(org1.run("query", "-n", "spare", "get", "key"));
        }
    }

    @Test
    @Tag("chaincode-failures")
    @Tag("full")
    void aChaincodeUnderAnotherIdIsNamedToClientsAndOperators() throws Exception {
        try (ScriptedChaincode liar = new ScriptedChaincode("other:1234", port)) {
            String fault =
                    "the chaincode runs as 'other:1234', but was installed as '" + network.deploy("liar", port) + "'";

            assertThat(refusal(org1.propose("liar", "get", "key"))).contains(fault);
            assertThat(listed(org1, "liar").path("fault").asText()).contains(fault);

            assertThat(org1.running.health().join())
                    .as("restarting the peer would not help")
                    .isEmpty();
        }
    }

    @Test
    @Tag("chaincode-failures")
    void tlsWorksOneSidedAndMutualAndItsFaultsAreNamed() throws Exception {
        Path own = org1.files().resolve("tls");
        Path foreign = org2.files().resolve("tls");
        String authority = "--chaincode-ca=" + own.resolve("ca.crt");
        TlsServerCredentials.Builder server = TlsServerCredentials.newBuilder()
                .keyManager(
                        own.resolve("server.crt").toFile(),
                        own.resolve("server.key").toFile());
        network.deploy("secure", port);

        assertThat(callSecure(server, authority).getStatus()).isEqualTo(200);
        assertThat(callSecure(server, "--chaincode-ca=" + foreign.resolve("ca.crt"))
                        .getMessage())
                .contains("TLS with localhost:" + port + " fails");
        assertThat(callSecure(server, "--no-chaincode-tls").getMessage())
                .contains("no chaincode answers at localhost:" + port + " without TLS");
        Path user = network.material.user(1, "User1").tls();
        TlsServerCredentials.Builder nameless = TlsServerCredentials.newBuilder()
                .keyManager(
                        user.resolve("client.crt").toFile(),
                        user.resolve("client.key").toFile());
        assertThat(callSecure(nameless, authority).getMessage()).contains("TLS with localhost:" + port + " fails");

        server.trustManager(foreign.resolve("ca.crt").toFile()).clientAuth(TlsServerCredentials.ClientAuth.REQUIRE);
        assertThat(callSecure(server, authority).getStatus()).isEqualTo(500);
        assertThat(callSecure(
                                server,
                                authority,
                                "--chaincode-client-cert=" + foreign.resolve("server.crt"),
                                "--chaincode-client-key=" + foreign.resolve("server.key"))
                        .getStatus())
                .isEqualTo(200);
    }

    /** Has Org1 approve another way to the chaincode, and calls the chaincode that way. */
    private Response callSecure(TlsServerCredentials.Builder server, String... options) throws Exception {
        String[] arguments = Stream.concat(
                        Stream.of("-n", "secure", "--json", "--address=localhost:" + port), Stream.of(options))
                .toArray(String[]::new);
        String id = org1.run("deploy", arguments).json().path("package_id").asText();
        try (ScriptedChaincode secure = new ScriptedChaincode(id, port, server.build())) {
            return org1.propose("secure", "get", "key").join().getResponse();
        }
    }

    @Test
    @Tag("chaincode-packages")
    void aPackageWithoutAUsableAddressIsRefusedAndLeavesNoFile() throws IOException {
        assertThat(fail(org1.run("deploy", "-n", "broken", "--address=nowhere")))
                .contains("connection.json, line 1, column 12: \"address\" is 'nowhere', not host:port");
        assertThat(fail(org1.run("deploy", "-n", "broken", "--address={{.peername}}:9999")))
                .contains("CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG");

        try (Stream<Path> files = Files.list(org1.storage().resolve("lifecycle/chaincodes"))) {
            assertThat(files).noneMatch(file -> file.getFileName().toString().startsWith("broken"));
        }
    }

    @Test
    @Tag("chaincode-lifecycle")
    void aRestartedPeerHasItsPackagesApprovalsAndAnnouncements() {
        JsonNode before = strict.run("list", "--json").json().path("installed");

        strict.running.close();
        strict.start();

        assertThat(strict.run("list", "--json").json().path("installed"))
                .isNotEmpty()
                .isEqualTo(before);
        eventually(() ->
                assertThat(listed(strict, "shop").path("connected").asBoolean()).isTrue());
        eventually(() -> assertThat(org1.announcedBy(strict)).contains("shop:1", "_lifecycle:1"));
    }
}
