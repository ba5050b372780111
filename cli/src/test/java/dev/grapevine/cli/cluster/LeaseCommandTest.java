package dev.grapevine.cli.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Leases from a shell, with two of three voters in this JVM. */
@Tag("system")
@Tag("full")
class LeaseCommandTest {
    private static final int NOT_RUN = 75;
    private static final int KILLED = 137;
    /** Runs until there is a file. */
    private static final String WORK = "until test -e done; do sleep 0.1; done";

    @TempDir
    private Path work;

    private TestCluster network;
    private Cluster first;
    private Cluster second;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        network = new TestCluster(folder, "web1", "web2", "web3");
        first = network.start(network.member("web1"));
        second = network.start(network.member("web2"));
        for (Cluster each : List.of(first, second)) {
            eventually(() -> assertThat(each.members().join()).hasSize(1));
        }
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private CommandRun run(Cluster node, String action, String... more) {
        String[] call = {
            "lease",
            action,
            "--peer",
            "localhost:" + node.member().port(),
            "--identity",
            network.identity("web1").resolve("../../users/Admin@cluster").toString(),
            "report"
        };
        return CommandRun.of(Stream.of(call, more).flatMap(Stream::of).toArray(String[]::new));
    }

    private CommandRun vote(Cluster node, String action, String... more) {
        return run(
                node,
                action,
                Stream.concat(Stream.of("--voters", "web1,web2,web3"), Stream.of(more))
                        .toArray(String[]::new));
    }

    @Test
    void aNodeKeepsALeaseUntilItIsReleased() {
        assertThat(vote(first, "take").out()).startsWith("web1 has it, with token ");

        CommandRun refused = vote(second, "take");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("web1 has it, with token ");
        assertThat(vote(second, "show", "--json").json().path("holder").asText())
                .isEqualTo("web1");
        assertThat(run(second, "release").err()).contains("this node does not hold the lease 'report'");

        assertThat(run(first, "release").exitCode()).isZero();
        assertThat(vote(second, "show").err()).contains("nobody has the lease 'report'");
        assertThat(vote(second, "take").out()).startsWith("web2 has it");
    }

    @Test
    void aCommandRunsWhileItsLeaseIsHeldAndNoLonger() {
        String ten = "test $GRAPEVINE_LEASE_TOKEN -gt 0 && exit 10";
        assertThat(vote(first, "hold", "--", "sh", "-c", ten).exitCode()).isEqualTo(10);

        CompletableFuture<CommandRun> held =
                CompletableFuture.supplyAsync(() -> vote(first, "hold", "--", "sleep", "1000"));
        eventually(() -> assertThat(vote(second, "show").exitCode()).isZero());
        CommandRun refused = vote(second, "hold", "--", "sh", "-c", ten);
        assertThat(refused.exitCode()).isEqualTo(NOT_RUN);
        assertThat(refused.err()).contains("web1 has it");

        run(first, "release");
        assertThat(held.join().exitCode()).isEqualTo(KILLED);
        assertThat(held.join().err()).contains("killed the command", "the lease is lost");
    }

    private CompletableFuture<CommandRun> hold(String script) {
        CompletableFuture<CommandRun> held = CompletableFuture.supplyAsync(
                () -> vote(first, "hold", "--", "sh", "-c", "cd " + work + "; " + script));
        eventually(() -> assertThat(work.resolve("begun")).exists());
        return held;
    }

    @Test
    void aNewCertificateOfTheNodeInterruptsNoCommand() throws IOException {
        CompletableFuture<CommandRun> held = hold("touch begun; " + WORK + "; exit 10");
        String token = vote(second, "show", "--json").json().path("token").asText();

        network.renew("web1");
        first.renew().join();

        eventually(() -> assertThat(first.members().join()).hasSize(1));
        assertThat(vote(second, "take").err()).contains("web1 has it, with token " + token);
        Files.createFile(work.resolve("done"));
        assertThat(held.join().exitCode()).isEqualTo(10);
        assertThat(vote(second, "take").out()).startsWith("web2 has it");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theLeaseIsKeptUntilEverythingHasEndedThatTheCommandHasStarted() throws IOException {
        CompletableFuture<CommandRun> held = hold("(" + WORK + ") & touch begun; exit 10");

        assertThat(vote(second, "take").err()).contains("web1 has it");
        assertThat(held).isNotDone();
        Files.createFile(work.resolve("done"));
        assertThat(held.join().exitCode()).isEqualTo(10);
        assertThat(held.join().err()).contains("until the processes that it started exit too");
        assertThat(vote(second, "take").out()).startsWith("web2 has it");
    }

    @Test
    void itSaysWhatIsMissing() {
        assertThat(run(first, "take").exitCode()).isEqualTo(2);
        assertThat(run(first, "take").err()).contains("give --voters (or GRAPEVINE_VOTERS)");
        assertThat(run(first, "take", "--voters", "web7,web8,web9").err()).contains("only 0 of the 3 voters responded");
        assertThat(vote(first, "take", "--duration", "0").err()).contains("a duration from one second to one hour");
        assertThat(vote(first, "hold", "--", "no-such-command").err()).contains("cannot run no-such-command");
        assertThat(vote(first, "show").exitCode()).isEqualTo(1);
    }
}
