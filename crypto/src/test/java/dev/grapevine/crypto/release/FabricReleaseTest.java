package dev.grapevine.crypto.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FabricReleaseTest {
    @ParameterizedTest
    @CsvSource({
        "2.5.0, V2_5_16",
        "2.5.9, V2_5_16",
        "2.5.16, V2_5_16",
        "v2.5.17, V2_5_17",
        "3.0.0, V3_1_5",
        "' 3.1.5 ', V3_1_5",
        "3.1.6, V3_1_6"
    })
    void aKnownReleaseHasItsRulesWithoutAWarning(String text, FabricRules rules) {
        assertThat(FabricRelease.parse(text).rules()).isEqualTo(rules);
        assertThat(FabricRelease.parse(text).warning()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2.5.99, 2.5.17", "3.1.99, 3.1.6", "10.0.0, 3.1.6"})
    void aNewerReleaseGetsTheNewestRulesBeforeItWithAWarning(String text, String known) {
        FabricRelease release = FabricRelease.parse(text);

        assertThat(release.rules()).isEqualTo(FabricRelease.parse(known).rules());
        assertThat(release.warning())
                .hasValueSatisfying(warning -> assertThat(warning).contains(text, "v" + known));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3.1", "2.5", "latest", "3.1.x", "3.1.6.1"})
    void textThatNamesNoSingleReleaseIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FabricRelease.parse(text))
                .withMessageContaining("all three numbers");
    }

    @Test
    void aReleaseBefore250IsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FabricRelease.parse("2.4.9"))
                .withMessageStartingWith("Fabric 2.4.9 is older than 2.5.0");
    }

    @Test
    void theRowsAreInTheOrderOfTheirReleases() {
        for (FabricRules row : FabricRules.values()) {
            assertThat(FabricRelease.parse(row.first()).rules()).isEqualTo(row);
            assertThat(FabricRelease.parse(row.last()).rules()).isEqualTo(row);
        }
    }
}
