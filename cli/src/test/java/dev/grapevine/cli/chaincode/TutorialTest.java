package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.base.Checkout;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.node.Await;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial with its own code and commands, from an empty directory to ordinary peers. npm and Maven need their registries. */
@Tag("system")
@Tag("full")
class TutorialTest {
    private static final Duration BUILD = Duration.ofMinutes(4);
    private static final String READY = "The network is ready.";

    @TempDir
    Path directory;

    private Path claims;

    @BeforeEach
    void createTheDirectory() throws IOException {
        claims = Files.createDirectory(directory.resolve("claims"));
    }

    /** Fabric's source supplies the modules in place of {@code go mod tidy}. This contract listens, so its reload is that of a service. */
    @Test
    void go() throws Exception {
        Path fabric = Path.of(System.getProperty("fabric.source", "")).toAbsolutePath();
        assumeTrue(Files.exists(fabric.resolve("vendor")), "needs Go, and -Dfabric.source=DIR for the Go shim");
        Files.copy(fabric.resolve("go.mod"), claims.resolve("go.mod"));
        Files.createSymbolicLink(claims.resolve("vendor"), fabric.resolve("vendor"));
        Path source = Files.writeString(claims.resolve("main.go"), block("go"));

        develop(source);
        deploy("Go");
    }

    @Test
    void node() throws Exception {
        assumeTrue(run("command -v npm") == 0, "needs npm");
        require(block("sh"));
        Path source = Files.writeString(claims.resolve("index.js"), block("js"));

        develop(source);
        deploy("Node.js");
    }

    @Test
    void java() throws Exception {
        Path example = Checkout.path("examples/claims-contract").toAbsolutePath();
        require("cp -R '" + example + "/pom.xml' '" + example + "/src' .");

        develop(claims.resolve("src/main/java/com/example/Claims.java"));
        deploy("Java");
    }

    /** Runs the contract in a shell with a dead proxy, and changes its refusal. */
    private void develop(Path source) throws IOException {
        int port = Ports.freeRun(31);
        Path network = directory.resolve("network");
        Path log = directory.resolve("dev.log");
        NodeProcess dev = new NodeProcess(
                "dev",
                ChildJvm.of(Grapevine.class)
                        .command("dev", claims.toString(), "--orgs=Org1", "--dir=" + network, "--port=" + port),
                Map.of("grpc_proxy", "http://127.0.0.1:" + Ports.free(), "no_proxy", "a.test", "no_grpc_proxy", ""),
                log);
        String[] claim = {
            "chaincode",
            "invoke",
            "--channel=mychannel",
            "--chaincode=claims",
            "--peer=localhost:" + (port + 1),
            "--msp-id=Org1MSP",
            "--identity="
                    + network.resolve("organizations/peerOrganizations/org1.example.com/users/User1@org1.example.com"),
            "claim",
            "moon",
            "alice"
        };
        dev.start();
        try {
            Await.until(
                    BUILD,
                    "the start to end",
                    () -> !dev.isAlive() || dev.lastWords().contains(READY));
            assertThat(log).content().contains(READY).doesNotContain("warning:");
            assertThat(CommandRun.of(claim).exitCode()).isZero();

            Files.writeString(source, Files.readString(source).replace("belongs to", "is owned by"));
            eventually(BUILD, () -> assertThat(log).content().contains("reloaded"));
            assertThat(CommandRun.of(claim).err()).contains("moon is owned by alice");
        } finally {
            dev.stop();
        }
    }

    private void deploy(String language) throws IOException, InterruptedException {
        MatchResult row = find("\\| " + language + " \\| `(.*?)` \\| `(.*?)` \\|");
        require(row.group(1));
        List<Long> processes = new ArrayList<>();
        try (ChaincodeNetwork network = new ChaincodeNetwork(directory.resolve("lab"))) {
            for (ChaincodeNetwork.Peer peer : List.of(network.org1, network.org2)) {
                List<String> words = new ArrayList<>(List.of(
                        "-n", "claims", "--json", "--log=" + directory.resolve(peer.endpoint.port() + ".log"), "--"));
                for (String word : row.group(2).split(" ", -1)) {
                    words.add(word.replace("$claims", claims.toString()));
                }
                CommandRun run = peer.run("deploy", words.toArray(String[]::new));
                assertThat(run.exitCode()).as(run.err()).isZero();
                for (JsonNode pid : run.json().path("pids")) {
                    processes.add(pid.asLong());
                }
                network.settle();
            }
            eventually(() -> assertThat(network.org2.announcedBy(network.org1)).contains("claims:1"));

            CommandRun claim = network.org2.run("invoke", "-n", "claims", "claim", "moon", "alice");
            assertThat(claim.exitCode()).as(claim.err()).isZero();
            assertThat(network.org2
                            .run("query", "-n", "claims", "owner", "moon")
                            .out())
                    .isEqualToIgnoringNewLines("alice");
        } finally {
            processes.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        }
    }

    private static String block(String language) throws IOException {
        return find("(?s)```" + language + "\n(.*?)```").group(1);
    }

    private static MatchResult find(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Checkout.path("docs/develop/tutorial.md")))
                .results()
                .findFirst()
                .orElseThrow();
    }

    private void require(String script) throws IOException, InterruptedException {
        int status = run(script);
        assertThat(status).as(Files.readString(directory.resolve("shell.log"))).isZero();
    }

    private int run(String script) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-ec", script)
                .directory(claims.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("shell.log").toFile())
                .start()
                .waitFor();
    }
}
