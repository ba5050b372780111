package dev.grapevine.base;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoDurationTest {
    @ParameterizedTest
    @CsvSource({
        "300ms, 300",
        "10s, 10000",
        "1m30s, 90000",
        "1.5h, 5400000",
        ".5s, 500",
        "1h0m1s, 3601000",
        "1h2m3.5s, 3723500",
        "+1.5s, 1500",
        "0, 0",
        "7200s, 7200000"
    })
    void readsDurationsAsGoWritesThem(String text, long millis) {
        assertThat(GoDuration.parse(text)).contains(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "-1s", "1s2", "1 s", "10x", "1d", "+", "1ss", "300000000h"})
    void refusesWhatIsNoDuration(String text) {
        assertThat(GoDuration.parse(text)).isEmpty();
    }

    @Test
    void readsBackWhatItIsGivenInNanoseconds() {
        forAll(inputs -> {
            long nanos = inputs.longValue(0, Long.MAX_VALUE);
            assertThat(GoDuration.parse(nanos + "ns")).contains(Duration.ofNanos(nanos));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "PT0S, 0s",
        "PT3S, 3s",
        "PT0.3S, 300ms",
        "PT0.000000001S, 0.000001ms",
        "PT90.5S, 1m30.5s",
        "PT48H, 48h",
        "PT1H10S, 1h10s"
    })
    void writesWhatItReads(Duration duration, String text) {
        assertThat(GoDuration.text(duration)).isEqualTo(text);
        assertThat(GoDuration.parse(text)).contains(duration);
    }

    @Test
    void writesNegativeAndExtremeDurationsBecauseErrorMessagesQuoteThem() {
        assertThat(GoDuration.text(Duration.ofMillis(-1500))).isEqualTo("-1.5s");
        assertThat(GoDuration.text(Duration.ofSeconds(Long.MIN_VALUE))).isEqualTo("-2562047788015215h30m8s");
    }
}
