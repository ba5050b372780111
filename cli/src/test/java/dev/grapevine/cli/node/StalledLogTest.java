package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class StalledLogTest {
    private static String get(RecordedPeer peer, String route) throws IOException {
        String address = peer.configuration().operations().listenAddress().orElseThrow();
        try (InputStream body = URI.create("http://" + address + route).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Each signal logs the stacks of all threads, and together they fill a pipe. */
    private static void dumpThreads(Process peer) throws IOException, InterruptedException {
        for (int i = 0; i < 9; i++) {
            assertThat(new ProcessBuilder("sh", "-c", "kill -USR1 " + peer.pid())
                            .start()
                            .waitFor())
                    .isZero();
        }
    }

    @Test
    void aPeerServesWhileNobodyReadsItsLogAndLogsAgainAfterwards(@TempDir Path directory) throws Exception {
        RecordedPeer peer = RecordedPeer.unpack(directory);
        ProcessBuilder builder = ChildJvm.of(Grapevine.class)
                .logging()
                .builder("node", "start", "--config=" + peer.coreYaml())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of("CORE_METRICS_PROVIDER", "prometheus", "CORE_PEER_WARMUP_ENABLED", "false"));
        Process process = builder.start();
        try {
            Await.eventually(
                    () -> assertThat(peer.call("channel", "list").out()).contains("lab"));

            Await.eventually(() -> {
                dumpThreads(process);
                assertThat(get(peer, "/metrics")).containsPattern("logging_entries_dropped [1-9]");
            });

            assertThat(peer.call("channel", "leave", "-c", "other").exitCode()).isZero();
            assertThat(get(peer, "/livez")).contains("OK");
            try (BufferedReader log = process.inputReader(StandardCharsets.UTF_8)) {
                assertThat(log.lines().anyMatch(line -> line.contains("Log lines were dropped")))
                        .isTrue();
                process.toHandle().destroy();
                assertThat(log.lines().anyMatch(line -> line.contains("Draining before shutdown")))
                        .isTrue();
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
