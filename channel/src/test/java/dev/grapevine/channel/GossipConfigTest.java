package dev.grapevine.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.SettingValues;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GossipConfigTest {
    @Test
    void theDefaultsAreFabrics() {
        GossipConfig config = new GossipConfig(SettingValues.DEFAULTS);

        assertThat(config.get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE)).isEqualTo(10);
        assertThat(config.get(GossipKeys.MAX_PROPAGATION_BURST_LATENCY)).isEqualTo(Duration.ofMillis(10));
        assertThat(config.get(GossipKeys.MAX_PROPAGATION_BURST_SIZE)).isEqualTo(10);
        assertThat(config.get(GossipKeys.PROPAGATE_ITERATIONS)).isEqualTo(1);
        assertThat(config.get(GossipKeys.PROPAGATE_PEER_NUM)).isEqualTo(3);
        assertThat(config.get(GossipKeys.PULL_INTERVAL)).isEqualTo(Duration.ofSeconds(4));
        assertThat(config.get(GossipKeys.PULL_PEER_NUM)).isEqualTo(3);
        assertThat(config.get(GossipKeys.DIGEST_WAIT_TIME)).isEqualTo(Duration.ofSeconds(1));
        assertThat(config.get(GossipKeys.REQUEST_WAIT_TIME)).isEqualTo(Duration.ofMillis(1500));
        assertThat(config.get(GossipKeys.RESPONSE_WAIT_TIME)).isEqualTo(Duration.ofSeconds(2));
        assertThat(config.blockLife()).isEqualTo(Duration.ofSeconds(400));
        assertThat(config.unjoinedStateInfoLife()).isEqualTo(Duration.ofSeconds(400));
        assertThat(config.leadershipLife()).isEqualTo(Duration.ofSeconds(100));
        assertThat(config.stateInfoSweepInterval()).isEqualTo(Duration.ofSeconds(20));
    }

    private static SettingValues pull(Duration interval, int peers) {
        Duration wait = Duration.ofSeconds(1);
        return SettingValues.DEFAULTS
                .with(GossipKeys.PULL_INTERVAL, interval)
                .with(GossipKeys.PULL_PEER_NUM, peers)
                .with(GossipKeys.DIGEST_WAIT_TIME, wait)
                .with(GossipKeys.REQUEST_WAIT_TIME, wait)
                .with(GossipKeys.RESPONSE_WAIT_TIME, wait);
    }

    @Test
    void aWrongValueIsRefusedByItsKey() {
        assertThatThrownBy(() -> pull(Duration.ofSeconds(4), 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.gossip.pullPeerNum is 0");
        assertThatThrownBy(() -> pull(Duration.ZERO, 3)).hasMessageContaining("peer.gossip.pullInterval");
        assertThatThrownBy(() -> new GossipConfig(SettingValues.DEFAULTS
                        .with(ChannelKeys.REQUEST_STATE_INFO_INTERVAL, Duration.ofSeconds(4))
                        .with(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL, Duration.ofSeconds(-4))
                        .with(ChannelKeys.MEMBERSHIP_TRACKER_INTERVAL, Duration.ofSeconds(5))
                        .with(ElectionKeys.LEADER_ALIVE_THRESHOLD, Duration.ofSeconds(10))
                        .with(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE, 10)))
                .hasMessageContaining("peer.gossip.publishStateInfoInterval");
    }
}
