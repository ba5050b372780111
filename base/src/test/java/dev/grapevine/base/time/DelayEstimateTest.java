package dev.grapevine.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DelayEstimateTest {
    private final DelayEstimate estimate =
            new DelayEstimate(4, Duration.ofMillis(50), Duration.ofMillis(150), Duration.ofSeconds(1));

    @Test
    void withoutAGuessItBeginsWithTheFirstMeasurement() {
        DelayEstimate measured = new DelayEstimate();
        assertThat(measured.isKnown()).isFalse();

        measured.observe(1000);

        assertThat(measured.mean()).isEqualTo(1000);
        assertThat(measured.late()).isEqualTo(Duration.ofNanos(3000));
    }

    @Test
    void beginsPatientlyAndComesDownToWhatItSees() {
        assertThat(estimate.late()).isEqualTo(Duration.ofMillis(150));

        for (int i = 0; i < 50; i++) {
            estimate.observe(Duration.ofMillis(90).toNanos());
        }

        assertThat(estimate.late()).isBetween(Duration.ofMillis(90), Duration.ofMillis(120));
    }

    @Test
    void staysWithinItsBoundsWhateverIsObserved() {
        for (int i = 0; i < 50; i++) {
            estimate.observe(1);
        }
        assertThat(estimate.late()).isEqualTo(Duration.ofMillis(50));

        for (int i = 0; i < 50; i++) {
            estimate.observe(Duration.ofDays(1).toNanos());
        }
        assertThat(estimate.late()).isEqualTo(Duration.ofSeconds(1));
    }
}
