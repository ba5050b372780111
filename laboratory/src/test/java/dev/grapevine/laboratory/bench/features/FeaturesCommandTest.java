package dev.grapevine.laboratory.bench.features;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The run with real processes is in {@code BenchCommandTest}. */
class FeaturesCommandTest {
    @ParameterizedTest
    @CsvSource({
        "--scale, 0, --scale must be",
        "--scale, 201, --scale must be",
        "--only, teleport, --only matches no row",
        "--only, (, --only"
    })
    void anImpossibleOptionIsWrongUsage(String option, String value, String message) {
        CommandRun run = CommandRun.of("bench", "features", option, value);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }
}
