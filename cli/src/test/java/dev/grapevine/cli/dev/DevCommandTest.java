package dev.grapevine.cli.dev;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ObjectArrays;
import dev.grapevine.base.Checkout;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command with the example contract, and uses its page and its workbench. Its shell has a dead proxy and a leftover variable. */
@Tag("system")
class DevCommandTest {
    private static final String HOSTILE =
            "<img src=x onerror=document.title='taken'></td><script>document.title='taken'</script>";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final int SECOND_PEER = 1001;

    @TempDir
    static Path directory;

    private static NodeProcess dev;
    private static URI page;
    private static int port;

    @BeforeAll
    static void startAndClaim() throws IOException {
        Path target = Files.createDirectories(directory.resolve("contract/target"));
        Files.createFile(target.resolveSibling("pom.xml"));
        Path example = Checkout.path("examples/claims-contract/target").toAbsolutePath();
        assumeTrue(Files.exists(example.resolve("claims-contract.jar")), "the example contract has not been packaged");
        Files.copy(example.resolve("claims-contract.jar"), target.resolve("claims-contract.jar"));
        Files.createSymbolicLink(target.resolve("lib"), example.resolve("lib"));
        Path file = Files.writeString(directory.resolve("dev.yaml"), """
                organisations:
                  Bank: {mspId: bank.eu, domain: bank.test, peers: 2}
                users: {alice@Bank: {role: clerk}}
                contracts:
                  claims: {directory: contract, policy: "OR('bank.eu.peer')"}
                """);
        port = freePorts();
        dev = new NodeProcess(
                "dev",
                ChildJvm.of(Grapevine.class).command("dev", "--config=" + file, "--dir=" + directory, "--port=" + port),
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        "-Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort=" + Ports.free() + " -Dhttp.nonProxyHosts=",
                        "CHAINCODE_SERVER_ADDRESS",
                        "127.0.0.1:" + Ports.free()),
                directory.resolve("dev.log"));
        dev.start();
        eventually(TIMEOUT, () -> assertThat(dev.lastWords()).contains("The network is ready."));
        page = URI.create(dev.lastWords().replaceAll("(?s).*(http://\\S+).*", "$1"));

        CommandRun claim = chaincode("invoke", port + 1, "claim", HOSTILE, "\u001b[2J" + HOSTILE);
        assertThat(claim.exitCode()).as(claim.err()).isZero();
    }

    /** Returns an orderer's port for which the ports of the other servers are free too. */
    private static int freePorts() throws IOException {
        while (true) {
            int first = Ports.freeRun(5);
            try (ServerSocket secondPeer = new ServerSocket(first + SECOND_PEER)) {
                return first;
            } catch (BindException taken) {
                // Another run of ports is tried.
            }
        }
    }

    private static CommandRun chaincode(String command, int peer, String... call) {
        Path alice = directory.resolve("organizations/peerOrganizations/bank.test/users/alice@bank.test");
        String[] options = {
            "chaincode",
            command,
            "-c",
            "mychannel",
            "-n",
            "claims",
            "--peer=localhost:" + peer,
            "--msp-id=bank.eu",
            "--identity=" + alice
        };
        return CommandRun.of(ObjectArrays.concat(options, call, String.class));
    }

    private static CommandRun workbench(String... words) {
        return CommandRun.of(ObjectArrays.concat(
                new String[] {"workbench", words[0], "--url=" + page},
                Arrays.copyOfRange(words, 1, words.length),
                String.class));
    }

    @AfterAll
    static void aSignalStopsTheNetworkAndItsContract() {
        if (dev != null) {
            List<ProcessHandle> contracts = dev.handle().descendants().toList();
            dev.handle().destroy();
            try {
                assertThat(dev.handle().onExit()).succeedsWithin(TIMEOUT);
            } finally {
                dev.kill();
            }
            assertThat(dev.lastWords()).contains("The network has stopped");
            assertThat(contracts).isNotEmpty().noneMatch(ProcessHandle::isAlive);
        }
    }

    @Test
    void theTerminalSaysHowToCallAndGetsNoControlCharacters() {
        eventually(() -> assertThat(dev.lastWords())
                .contains(
                        "bank.env",
                        "grapevine chaincode invoke -c mychannel -n claims",
                        "mychannel 3:0 VALID claims claim(<img",
                        "\\u001b[2J")
                .doesNotContain("\u001b"));
    }

    @Test
    void theStartSaysOnceThatCallsAreRepeated() {
        assertThat(directory.resolve("dev.log"))
                .content()
                .containsOnlyOnce("repeats calls of claims up to four times")
                .contains("--side-effects");
    }

    @Test
    void aWrongServerNameIsBlamedOnItsOwnOption() {
        assertThat(chaincode("query", port + 1, "--tls-server-name=other.test", "owner", "moon")
                        .err())
                .contains("not for other.test", "CORE_PEER_TLS_SERVERHOSTOVERRIDE")
                .doesNotContain("--peer");
    }

    @Test
    @Tag("full")
    void aCommandReachesTheNetworkDespiteAProxy() throws IOException, InterruptedException {
        ChildJvm.Result status = ChildJvm.of(Grapevine.class)
                .options("-Dhttp.proxyHost=127.0.0.1", "-Dhttp.proxyPort=" + Ports.free(), "-Dhttp.nonProxyHosts=")
                .run("workbench", "status", "--url=" + page);

        assertThat(status.output()).contains("held blocks");
    }

    @Test
    void theSecondPeerRunsTheContractToo() {
        assertThat(chaincode("query", port + SECOND_PEER, "owner", HOSTILE).out())
                .contains(HOSTILE);
        assertThat(directory.resolve("bank.env"))
                .content()
                .contains(
                        "CORE_PEER_LOCALMSPID=bank.eu",
                        "GRAPEVINE_CHAINCODE=claims",
                        "GRAPEVINE_WORKBENCH=http://localhost:" + page.getPort() + "\n");
    }

    @Test
    @Tag("full")
    void aSavedStateReturnsAndOneThatDoesNotFitChangesNothing() throws IOException {
        assertThat(workbench("save", "before").out()).contains("saved as before");
        assertThat(chaincode("invoke", port + 1, "claim", "venus", "alice").exitCode())
                .isZero();
        Path settings = directory.resolve("grapevine-data/saved/before/channels/mychannel.txt");
        String recorded = Files.readString(settings);

        Files.writeString(settings, "another network");
        assertThat(workbench("restore", "before").err()).contains("the saved state does not fit");
        assertThat(chaincode("query", port + 1, "owner", "venus").out()).contains("alice");

        Files.writeString(settings, recorded);
        assertThat(workbench("restore", "before").exitCode()).isZero();
        assertThat(chaincode("query", port + 1, "owner", "venus").out()).isBlank();

        // A save whose restart fails must not end the network for good.
        Path current = directory.resolve("grapevine-data/state/channels/mychannel.txt");
        Files.writeString(current, "damaged");
        assertThat(workbench("save", "broken").exitCode()).isNotZero();
        assertThat(workbench("hold").err()).contains("the nodes have failed to restart");
        assertThat(workbench("restore", "before").exitCode()).isZero();

        assertThat(workbench("delete", "before").exitCode()).isZero();
        assertThat(workbench("restore", "before").err())
                .contains("there is no saved state 'before'; the network has none");
        assertThat(workbench("save", "../state").err()).contains("'../state' is not a valid name");
    }

    @Test
    void theRoutesDescribeTheLedger() throws IOException {
        String scope = "?channel=mychannel&organisation=Bank&chaincode=claims";
        assertThat(get("/blocks" + scope, "localhost"))
                .contains(
                        "CommitChaincodeDefinition",
                        "claims claim(" + HOSTILE,
                        "alice@bank.test of bank.eu",
                        HOSTILE + " (absent)");
        assertThat(get("/transaction" + scope + "&position=3:0", "localhost"))
                .containsSubsequence("changes", HOSTILE, "did not exist", HOSTILE);
        assertThat(get("/transaction" + scope + "&id=unknown", "localhost")).startsWith("HTTP/1.1 404");
    }

    @Test
    void theCommandHoldsAndReleasesABlock() {
        assertThat(workbench("hold").exitCode()).isZero();
        assertThat(workbench("status").out()).contains("mychannel");
        assertThat(workbench("release").exitCode()).isZero();
    }

    @Test
    void aChangeNeedsJsonFromThePagesOwnOrigin() throws IOException {
        String release = "POST /release HTTP/1.0\r\nHost: localhost:7080\r\nContent-Length: 0\r\n";
        String json = "Content-Type: application/json\r\n";

        assertThat(send(release + json + "Origin: http://localhost:7080\r\n"))
                .contains("no block of channel mychannel is held");
        assertThat(send(release + json + "Origin: http://localhost:3000\r\n")).startsWith("HTTP/1.1 403");
        assertThat(send(release + "Content-Type: text/plain; application/json\r\n"))
                .startsWith("HTTP/1.1 415");
        assertThat(get("/hold", "localhost")).startsWith("HTTP/1.1 404");
    }

    @Test
    void thePageIsServedOnlyUnderALocalName() throws IOException {
        String state = "/state?channel=mychannel&organisation=Bank&chaincode=claims";

        assertThat(get(state, "localhost")).startsWith("HTTP/1.1 200").contains(HOSTILE);
        assertThat(get(state, "localhost.example.com"))
                .startsWith("HTTP/1.1 403")
                .doesNotContain(HOSTILE);
        assertThat(get("/blocks?channel=other&organisation=Bank", "localhost"))
                .startsWith("HTTP/1.1 400")
                .contains("there is no channel 'other'");
    }

    private static String get(String path, String host) throws IOException {
        return send("GET " + path + " HTTP/1.0\r\nHost: " + host + "\r\n");
    }

    private static String send(String head) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), page.getPort())) {
            socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
