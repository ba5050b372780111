package dev.grapevine.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/embed/cluster.md, one after the other, with a cluster in this JVM. */
class ClusterPageCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("^\\./grapevine (.*)$", Pattern.MULTILINE);
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    @TempDir
    private Path folder;

    private CommandRun run(String line, String peer) {
        List<String> words = new ArrayList<>();
        for (MatchResult word : WORD.matcher(line).results().toList()) {
            words.add(word.group(1) == null ? word.group(2).replace("web1:7946", peer) : word.group(1));
        }
        Path cluster = folder.resolve("cluster");
        if (line.startsWith("cluster init")) {
            words.addAll(List.of("--output", cluster.toString()));
        } else {
            String administrator = cluster.resolve("users/Admin@cluster").toString();
            words.addAll(words.indexOf("--peer"), List.of("--identity", administrator));
        }
        CommandRun run = CommandRun.of(words.toArray(String[]::new));
        assertThat(run.exitCode()).as(line + ": " + run.err()).isZero();
        return run;
    }

    @Test
    void doWhatThePageSays() throws IOException, InterruptedException {
        List<String> commands = COMMAND.matcher(Files.readString(Path.of("../docs/embed/cluster.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
        run(commands.get(0), "");
        Path members = folder.resolve("cluster/peers");
        String address = freeAddress();
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        try (Cluster first = Cluster.of(members.resolve("web1"), address)
                        .properties(Map.of("role", "web"))
                        .start()
                        .join();
                Cluster second = Cluster.of(members.resolve("web2"), freeAddress())
                        .seeds(address)
                        .start()
                        .join()) {
            second.onQuestion("version", Runnable::run, question -> ByteString.copyFromUtf8("7"));
            second.data()
                    .events("deploy")
                    .onEvent(Runnable::run, event -> events.add(event.value().toStringUtf8()));
            for (Cluster each : List.of(first, second)) {
                each.onMembers(
                        Runnable::run, change -> events.add(change.member().name()));
                assertThat(events.poll(20, TimeUnit.SECONDS)).startsWith("web");
            }

            assertThat(run(commands.get(1), address).out()).contains("web1  " + address + "  role=web", "web2");
            assertThat(run(commands.get(2), address).out()).contains("web2", "  7");
            run(commands.get(3), address);
            assertThat(events.poll(20, TimeUnit.SECONDS)).isEqualTo("version 8");
            assertThat(run(commands.get(4), address).out()).contains("billing  10.0.0.9:80");
            // The program inherits the standard output, on which this JVM talks to Maven.
            Path report = folder.resolve("report");
            run(commands.get(5).replace("echo reporting", "touch \"" + report + "\""), address);
            assertThat(report).exists();
            assertThat(commands).hasSize(6);
        }
    }

    private static String freeAddress() throws IOException {
        return "localhost:" + Ports.free();
    }
}
