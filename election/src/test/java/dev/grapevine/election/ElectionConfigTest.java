package dev.grapevine.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.SettingValues;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ElectionConfigTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void hasFabricsDefaults() {
        ElectionConfig config = new ElectionConfig(SettingValues.DEFAULTS);

        assertThat(config.get(ElectionKeys.USE_LEADER_ELECTION)).isFalse();
        assertThat(config.get(ElectionKeys.ORG_LEADER)).isFalse();
        assertThat(config.get(ElectionKeys.STARTUP_GRACE_PERIOD)).isEqualTo(Duration.ofSeconds(15));
        assertThat(config.get(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL)).isEqualTo(SECOND);
        assertThat(config.get(ElectionKeys.LEADER_ALIVE_THRESHOLD)).isEqualTo(Duration.ofSeconds(10));
        assertThat(config.get(ElectionKeys.LEADER_ELECTION_DURATION)).isEqualTo(Duration.ofSeconds(5));
        assertThat(config.declarationPeriod()).isEqualTo(Duration.ofSeconds(5));
        assertThat(config.yieldPeriod()).isEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void refusesToElectAndToLeadAtOnce() {
        assertThatThrownBy(() -> new ElectionConfig(SettingValues.DEFAULTS
                        .with(ElectionKeys.USE_LEADER_ELECTION, true)
                        .with(ElectionKeys.ORG_LEADER, true)
                        .with(ElectionKeys.STARTUP_GRACE_PERIOD, SECOND)
                        .with(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL, SECOND)
                        .with(ElectionKeys.LEADER_ALIVE_THRESHOLD, SECOND)
                        .with(ElectionKeys.LEADER_ELECTION_DURATION, SECOND)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.gossip.useLeaderElection")
                .hasMessageContaining("peer.gossip.orgLeader");
    }

    @Test
    void namesTheDurationThatIsWrong() {
        assertThatThrownBy(() -> new ElectionConfig(SettingValues.DEFAULTS
                        .with(ElectionKeys.USE_LEADER_ELECTION, true)
                        .with(ElectionKeys.ORG_LEADER, false)
                        .with(ElectionKeys.STARTUP_GRACE_PERIOD, SECOND)
                        .with(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL, Duration.ZERO)
                        .with(ElectionKeys.LEADER_ALIVE_THRESHOLD, SECOND)
                        .with(ElectionKeys.LEADER_ELECTION_DURATION, SECOND)))
                .hasMessageContaining("peer.gossip.election.membershipSampleInterval");
        assertThatThrownBy(() -> new ElectionConfig(SettingValues.DEFAULTS
                        .with(ElectionKeys.USE_LEADER_ELECTION, true)
                        .with(ElectionKeys.ORG_LEADER, false)
                        .with(ElectionKeys.STARTUP_GRACE_PERIOD, SECOND)
                        .with(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL, SECOND)
                        .with(ElectionKeys.LEADER_ALIVE_THRESHOLD, Duration.ZERO)
                        .with(ElectionKeys.LEADER_ELECTION_DURATION, SECOND)))
                .hasMessageContaining("peer.gossip.election.leaderAliveThreshold is 0s");
    }
}
