package dev.grapevine.cli.dev;

import static dev.grapevine.node.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.demo.Browser;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command with the example contract, and looks at its page. */
@Tag("system")
class DevCommandTest {
    private static final String HOSTILE =
            "<img src=x onerror=document.title='taken'></td><script>document.title='taken'</script>";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    static Path directory;

    private static NodeProcess dev;
    private static URI page;

    @BeforeAll
    static void startAndClaim() throws IOException {
        Path target = Files.createDirectories(directory.resolve("contract/target"));
        Files.createFile(target.resolveSibling("pom.xml"));
        Path example = Checkout.path("examples/claims-contract/target").toAbsolutePath();
        assumeTrue(Files.exists(example.resolve("claims-contract.jar")), "the example contract has not been packaged");
        Files.copy(example.resolve("claims-contract.jar"), target.resolve("claims-contract.jar"));
        Files.createSymbolicLink(target.resolve("lib"), example.resolve("lib"));
        Path file = Files.writeString(directory.resolve("dev.yaml"), """
                organisations: [Bank]
                users: {alice@Bank: {role: clerk}}
                contracts:
                  claims: {directory: contract, policy: "OR('BankMSP.peer')"}
                """);
        int port = Ports.freeRun(3);
        List<String> arguments = List.of("dev", "--config=" + file, "--dir=" + directory, "--port=" + port);
        dev = new NodeProcess(
                "dev",
                NodeProcess.java(Grapevine.class, List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), arguments),
                Map.of(),
                directory.resolve("dev.log"));
        dev.start();
        eventually(TIMEOUT, () -> assertThat(dev.lastWords()).contains("The network is ready."));
        page = URI.create(dev.lastWords().replaceAll("(?s).*(http://\\S+).*", "$1"));

        CommandRun claim = CommandRun.of(
                "chaincode",
                "invoke",
                "-c",
                "mychannel",
                "-n",
                "claims",
                "--peer=localhost:" + (port + 1),
                "--msp-id=BankMSP",
                "--identity="
                        + directory.resolve(
                                "organizations/peerOrganizations/bank.example.com/users/alice@bank.example.com"),
                "claim",
                HOSTILE,
                "\u001b[2J" + HOSTILE);
        assertThat(claim.exitCode()).as(claim.err()).isZero();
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
    void aBrowserShowsClientTextAsText() throws IOException, InterruptedException {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "there is no Chromium on the path");

        try (Browser browser = Browser.open(chromium.get(), directory.resolve("browser"), page.toString())) {
            eventually(TIMEOUT, () -> assertThat(browser.text("#blocks")).contains("CommitChaincodeDefinition"));

            assertThat(browser.text("#blocks")).contains("VALID claims claim(" + HOSTILE);
            assertThat(browser.text("#state")).containsSubsequence(HOSTILE, "\\u001b[2J" + HOSTILE, "3:0");
            assertThat(browser.text("#events")).containsSubsequence("claimed", HOSTILE);
            assertThat(browser.text("title")).isEqualTo("Grapevine development network");
        }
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
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), page.getPort())) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
