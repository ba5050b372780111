package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommConfigTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void hasFabricsDefaults() {
        SettingValues config = SettingValues.DEFAULTS;

        assertThat(config.get(ConnectionKeys.DIAL_TIMEOUT)).isEqualTo(Duration.ofSeconds(3));
        assertThat(config.get(ConnectionKeys.CONN_TIMEOUT)).isEqualTo(Duration.ofSeconds(2));
        assertThat(config.get(ConnectionKeys.RECV_BUFF_SIZE)).isEqualTo(20);
        assertThat(config.get(ConnectionKeys.MAX_RECV_MSG_SIZE)).isEqualTo(104_857_600);
        assertThat(config.get(ConnectionKeys.KEEPALIVE_CLIENT_INTERVAL)).isEqualTo(Duration.ofSeconds(60));
        assertThat(config.get(ConnectionKeys.KEEPALIVE_INTERVAL)).isEqualTo(Duration.ofHours(2));
    }

    @Test
    void namesTheKeyThatIsWrong() {
        assertThatThrownBy(() -> SettingValues.DEFAULTS
                        .with(ConnectionKeys.DIAL_TIMEOUT, Duration.ZERO)
                        .with(ConnectionKeys.CONN_TIMEOUT, SECOND)
                        .with(ConnectionKeys.RECV_BUFF_SIZE, 20)
                        .with(ConnectionKeys.SEND_BUFF_SIZE, 200)
                        .with(ExtensionKeys.EXTENSIONS, true))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.gossip.dialTimeout");
        assertThatThrownBy(() -> SettingValues.DEFAULTS
                        .with(ConnectionKeys.DIAL_TIMEOUT, SECOND)
                        .with(ConnectionKeys.CONN_TIMEOUT, SECOND)
                        .with(ConnectionKeys.RECV_BUFF_SIZE, 20)
                        .with(ConnectionKeys.SEND_BUFF_SIZE, 0)
                        .with(ExtensionKeys.EXTENSIONS, true))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.gossip.sendBuffSize is 0; it must be at least 1");
    }
}
