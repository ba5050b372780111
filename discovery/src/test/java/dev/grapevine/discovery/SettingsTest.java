package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingsTest {
    @Test
    void theDefaultsAreFabrics() {
        DiscoveryConfig config = DiscoveryConfig.of(SettingValues.DEFAULTS.with(MembershipKeys.ENDPOINT, "peer0:7051"));

        assertThat(config.expirationCheckInterval()).isEqualTo(Duration.ofMillis(2500));
        assertThat(config.memory()).isEqualTo(Duration.ofSeconds(500));
        assertThat(config.get(MembershipKeys.MAX_CONNECTION_ATTEMPTS)).isEqualTo(120);
        assertThat(config.get(MembershipKeys.PUBLISH_CERT_PERIOD)).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void aWrongValueIsRefusedWithItsKeyAndWhatWouldBeRight() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DiscoveryConfig.of(SettingValues.DEFAULTS.with(MembershipKeys.ENDPOINT, "peer0")))
                .withMessageContaining("peer.gossip.endpoint")
                .withMessageContaining("peer0.org1.example.com:7051");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, "peer0:7051")
                        .with(MembershipKeys.BOOTSTRAP, List.of("peer1:99999"))))
                .withMessageContaining("peer.gossip.bootstrap");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, "peer0:7051")
                        .with(MembershipKeys.EXTERNAL_ENDPOINT, "")
                        .with(MembershipKeys.BOOTSTRAP, List.of())
                        .with(MembershipKeys.ALIVE_TIME_INTERVAL, Duration.ofSeconds(5))
                        .with(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT, Duration.ofSeconds(5))
                        .with(MembershipKeys.RECONNECT_INTERVAL, Duration.ofSeconds(25))
                        .with(MembershipKeys.MAX_CONNECTION_ATTEMPTS, 120)
                        .with(MembershipKeys.MSG_EXPIRATION_FACTOR, 20)
                        .with(MembershipKeys.PUBLISH_CERT_PERIOD, Duration.ofSeconds(10))
                        .with(GossipKeys.PULL_INTERVAL, Duration.ofSeconds(4))
                        .with(GossipKeys.PULL_PEER_NUM, 3)))
                .withMessageContaining("peer.gossip.aliveExpirationTimeout")
                .withMessageContaining("longer than");
    }
}
