package dev.grapevine.laboratory.bench.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The run with real processes is in {@code BenchCommandTest}. */
class ProcessesCommandTest {
    @ParameterizedTest
    @CsvSource({
        "--peers, 1, --peers must be",
        "--transactions, 0, --transactions must be",
        "--rate, NaN, --rate must be",
        "--warm, 0, --warm must be",
        "--kills, -1, must not be negative",
        "--modes, go-direct, name it with --peer"
    })
    void anImpossibleOptionIsWrongUsage(String option, String value, String message) {
        CommandRun run = CommandRun.of("bench", "processes", option, value);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void theFilesOfAnEarlierRunAreNotOverwritten(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("keys"));

        CommandRun run = CommandRun.of("bench", "processes", "--dir", directory.toString());

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("is not empty");
    }

    @Test
    @Tag("system")
    void theDriverRefusesMoreBlocksThanItsHeapHolds() {
        CommandRun run = CommandRun.of("bench", "processes", "--loopback", "--warm-up", "2000000000");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("the signed transactions need");
    }
}
