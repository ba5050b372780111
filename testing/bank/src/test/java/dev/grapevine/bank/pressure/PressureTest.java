package dev.grapevine.bank.pressure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.pressure.PressureRun.Scale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** No client can stop or stall a peer with a small heap, or get a wrong answer. testing/README.md describes the test and its system properties. */
@Tag("system")
@Tag("full")
class PressureTest {
    private static final long SEED = Long.getLong("pressure.seed", 1);
    private static final long SECONDS = Long.getLong("pressure.seconds", 0);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(Long.getLong("pressure.pause", 2_000));
    private static final boolean LONG = SECONDS > 0;
    private static final Scale SCALE =
            LONG ? new Scale(20, 10, 7_000_000, 400, 5_000) : new Scale(3, 1, 2_000_000, 4, 4);

    /** The limits are those of Fabric's sample core.yaml. The long form has the JVM options and the optimising compiler of a real peer. */
    private static final Map<String, String> VARIABLES = Map.of(
            "JDK_JAVA_OPTIONS",
            LONG ? "@../../config/node.options" : "-XX:NewRatio=3",
            "_JAVA_OPTIONS",
            "-Xmx" + System.getProperty("pressure.heap", "256m") + (LONG ? " -XX:TieredStopAtLevel=4" : ""),
            "CORE_PEER_LIMITS_CONCURRENCY_GATEWAYSERVICE",
            "500",
            "CORE_CHAINCODE_EXECUTETIMEOUT",
            "30s",
            "CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT",
            "30s",
            "CORE_METRICS_PROVIDER",
            "prometheus");

    @Test
    void thePeerLivesCommitsAndAnswersRightly(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (Network network = new Network(directory, true)) {
            Peer peer = network.startAlone(VARIABLES, PressureRun.CLIENTS, List.of("shelf", "text"));
            try (PressureRun run = new PressureRun(peer, SEED, SCALE)) {
                run.run(Duration.ofSeconds(SECONDS));

                String where = "the seed is " + SEED + ", and the peer's log is in " + directory;
                assertThat(run.violations()).as(where).isEmpty();
                if (LONG) {
                    assertThat(run.longestPause()).as(where).isLessThanOrEqualTo(LONGEST_PAUSE);
                }
            }
        }
    }
}
