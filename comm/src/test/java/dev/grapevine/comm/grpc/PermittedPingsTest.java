package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.SettingValues;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermittedPingsTest {
    @ParameterizedTest
    @CsvSource({"PT60S, PT5S", "PT10S, PT5S", "PT1S, PT1S"})
    void noSettingForbidsThePingsOfAGoGateway(Duration minInterval, Duration permitted) {
        SettingValues settings = SettingValues.DEFAULTS.with(ConnectionKeys.KEEPALIVE_MIN_INTERVAL, minInterval);

        assertThat(GrpcTransport.shortestPingInterval(settings)).isEqualTo(permitted);
    }
}
