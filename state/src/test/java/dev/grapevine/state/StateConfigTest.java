package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.state.lag.StragglerWarning;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateConfigTest {
    @Test
    void hasFabricsDefaults() {
        SettingValues config = SettingValues.DEFAULTS;

        assertThat(config.get(StateTransferKeys.ENABLED)).isFalse();
        assertThat(config.get(StateTransferKeys.CHECK_INTERVAL)).isEqualTo(Duration.ofSeconds(10));
        assertThat(config.get(StateTransferKeys.RESPONSE_TIMEOUT)).isEqualTo(Duration.ofSeconds(3));
        assertThat(config.get(StateTransferKeys.BATCH_SIZE)).isEqualTo(10);
        assertThat(config.get(StateTransferKeys.MAX_RETRIES)).isEqualTo(3);
        assertThat(config.get(StateTransferKeys.BLOCK_BUFFER_SIZE)).isEqualTo(20);
        assertThat(config.get(StateTransferKeys.CHANNEL_SIZE)).isEqualTo(100);
        assertThat(config.get(StateTransferKeys.NON_BLOCKING_COMMIT_MODE)).isFalse();
    }

    @Test
    void namesTheKeyThatIsWrong() {
        assertThatThrownBy(() -> SettingValues.DEFAULTS.with(StateTransferKeys.CHANNEL_SIZE, -1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.gossip.state.channelSize is -1");
    }

    /** Fabric's table of stragglers. */
    @ParameterizedTest
    @CsvSource({
        "false, true, 201, 100, true",
        "false, true, 200, 100, false",
        "true, true, 500, 100, false",
        "false, false, 500, 100, false",
        "false, true, 50, 100, false"
    })
    void warnsOfAStragglerOnlyIfItDependsOnOthersAndHasStateTransferOff(
            boolean enabled, boolean dependsOnOthers, long number, long height, boolean straggler) {
        StragglerWarning warning = new StragglerWarning(Chain.CHANNEL, enabled, dependsOnOthers);

        assertThat(warning.isStraggler(number, height)).isEqualTo(straggler);
    }
}
