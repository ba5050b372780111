package dev.grapevine.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogThrottleTest {
    @ParameterizedTest
    @ValueSource(longs = {0, -5, Long.MIN_VALUE, Long.MAX_VALUE - 5})
    void theFirstLineOfAPeriodCountsThoseThatWereOmitted(long start) {
        LogThrottle throttle = new LogThrottle(2, Duration.ofNanos(10));

        assertThat(throttle.admit(start)).hasValue(0);
        assertThat(throttle.admit(start + 1)).hasValue(0);
        assertThat(throttle.admit(start + 2)).isEmpty();
        assertThat(throttle.admit(start + 9)).isEmpty();
        assertThat(throttle.admit(start + 10)).hasValue(2);
        assertThat(throttle.admit(start + 19)).hasValue(0);
        assertThat(throttle.admit(start + 19)).isEmpty();
    }
}
