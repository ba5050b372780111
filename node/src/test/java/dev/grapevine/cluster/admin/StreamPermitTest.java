package dev.grapevine.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StreamPermitTest {
    private static final Instant EXPIRY = Instant.ofEpochSecond(10);

    private Instant now = Instant.EPOCH;
    private int checks;
    private final StreamPermit permit = new StreamPermit(this::check, () -> now);

    private boolean check() {
        checks++;
        return !now.isAfter(EXPIRY);
    }

    private boolean isValidAt(int millis) {
        now = Instant.ofEpochMilli(millis);
        return permit.getAsBoolean();
    }

    @Test
    void costsOneCheckPerSecondAndEndsWithinASecondOfTheExpiry() {
        assertThat(IntStream.range(0, 10_000).allMatch(this::isValidAt)).isTrue();
        assertThat(checks).isEqualTo(10);

        assertThat(IntStream.range(11_000, 12_000).anyMatch(this::isValidAt)).isFalse();
    }
}
