package dev.grapevine.laboratory.bench.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.laboratory.bench.rig.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityCommandTest {
    @ParameterizedTest
    @CsvSource({
        "--rate, NaN, --rate must be",
        "--rate, 0, --rate must be",
        "--repeat, 0, --repeat must be",
        "--events, flood, flood",
        "--modes, go-direct, name it with --peer-binary"
    })
    void anImpossibleOptionIsWrongUsage(String option, String value, String message) {
        CommandRun run = CommandRun.of("bench", "availability", option, value);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void anUpgradeWithoutAnOldReleaseIsNotPassedOffAsOne() {
        assertThat(Event.ROLLING_UPGRADE.obstacle(new Programs(Mode.GRAPEVINE_GOSSIP, null, null, null, null)))
                .get()
                .asString()
                .contains("--old-grapevine-binary");
        assertThat(Event.ROLLING_UPGRADE.obstacle(new Programs(Mode.GRAPEVINE_GOSSIP, null, "old", null, null)))
                .isEmpty();
    }
}
