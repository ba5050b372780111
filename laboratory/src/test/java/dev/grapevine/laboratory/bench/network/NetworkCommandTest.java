package dev.grapevine.laboratory.bench.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.console.Json;
import dev.grapevine.laboratory.bench.rig.Load;
import dev.grapevine.laboratory.bench.rig.Tally;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The run with real processes is in {@code BenchCommandTest}. */
class NetworkCommandTest {
    @ParameterizedTest
    @CsvSource({
        "--rate, NaN, --rate must be",
        "--clients, 1, --clients must be",
        "--organisations, 1, --organisations must be",
        "--listeners, -1, --listeners must be",
        "--duration, 10ms, --duration must be",
        "--workloads, reads, reads",
        "--only, overload, overload",
        "--only=ordinary, --rolling-restart, cannot be combined",
        "--only=cold-steady, --cold-time=0s, needs a --cold-time",
        "--modes, go-direct, name it with --peer-binary"
    })
    void anImpossibleOptionIsWrongUsage(String option, String value, String message) {
        CommandRun run = CommandRun.of("bench", "network", option, value);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 300, 3000})
    void theClientsApproachTheLimitOfTheDelayFromEitherSide(int capacityPerSecond) {
        int clients = 200;
        for (int step = 0; step < 6; step++) {
            clients = Load.nextClients(clients, 1e3 * clients / capacityPerSecond, 10_000);
        }

        assertThat(1e3 * clients / capacityPerSecond).isBetween(1500.0, 2000.0);
    }

    @Test
    void aRateDoesNotCountIfACallHasFailed() {
        Tally tally = new Tally();
        tally.succeeded(700_000_000);
        tally.failed(5_000_000, "Submit: UNAVAILABLE");
        tally.failed(9_000_000, "Submit: UNAVAILABLE");

        String text = NetworkReport.text(Json.of(Map.of(
                "modes", Map.of("go-direct", Map.of("overload", tally.figures(Duration.ofSeconds(1)))))));

        assertThat(text)
                .containsPattern("overload +\\(1\\) +700 +700 +2 ")
                .contains("The rate of overload does not count")
                .contains("a p99 of 9 ms: {\"Submit: UNAVAILABLE\":2}");
    }
}
