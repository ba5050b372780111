package dev.grapevine.state.deliver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.SettingValues;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeliverConfigTest {
    private final DeliverConfig defaults = new DeliverConfig(SettingValues.DEFAULTS);

    @Test
    void hasFabricsDefaults() {
        assertThat(defaults.get(DeliveryKeys.RECONNECT_TOTAL_TIME_THRESHOLD)).isEqualTo(Duration.ofHours(1));
        assertThat(defaults.get(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD)).isEqualTo(Duration.ofHours(1));
        assertThat(defaults.get(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL)).isEqualTo(Duration.ofMillis(100));
        assertThat(defaults.get(DeliveryKeys.CONN_TIMEOUT)).isEqualTo(Duration.ofSeconds(3));
        assertThat(defaults.get(DeliveryKeys.KEEPALIVE_INTERVAL)).isEqualTo(Duration.ofSeconds(60));
        assertThat(defaults.get(DeliveryKeys.KEEPALIVE_TIMEOUT)).isEqualTo(Duration.ofSeconds(20));
        assertThat(defaults.get(DeliveryKeys.BLOCK_GOSSIP_ENABLED)).isTrue();
        assertThat(defaults.pushesToGoPeers()).isFalse();
    }

    @Test
    void namesTheKeyThatIsWrong() {
        assertThatThrownBy(() -> new DeliverConfig(
                        defaults.values().with(DeliveryKeys.RECONNECT_TOTAL_TIME_THRESHOLD, Duration.ZERO)))
                .hasMessageContaining("peer.deliveryclient.reconnectTotalTimeThreshold is 0s");
        assertThatThrownBy(() -> new DeliverConfig(
                        defaults.values().with(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD, Duration.ofMillis(1))))
                .hasMessageContaining("peer.deliveryclient.reConnectBackoffThreshold is 1ms");
    }
}
