package dev.grapevine.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class StallTimerTest {
    @Test
    @Timeout(60)
    void aStoreThatKeepsSignallingWithoutProgressTimesOut() {
        StallTimer timer = new StallTimer(Duration.ofMillis(1));

        assertThatThrownBy(() -> timer.await("a step", () -> {
                    timer.signal();
                    return false;
                }))
                .isInstanceOf(HttpTimeoutException.class);
    }
}
