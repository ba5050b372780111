package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnCertificateTest {
    private static final Instant END = Instant.parse("2030-03-31T12:00:00Z");
    private final OwnCertificate certificate = new OwnCertificate("enrollment", END);

    private List<Long> daysBeforeTheEnd(int warnings) {
        List<Long> days = new ArrayList<>();
        Instant at = certificate.firstWarning();
        for (int warning = 0; warning < warnings; warning++) {
            days.add(Duration.between(at, END).toDays());
            at = certificate.nextWarning(at.plusMillis(1));
        }
        return days;
    }

    @Test
    void warnsWeeksBeforeThenDailyAndGoesOnAfterTheEnd() {
        assertThat(daysBeforeTheEnd(13)).containsExactly(28L, 20L, 13L, 6L, 5L, 4L, 3L, 2L, 1L, 0L, 0L, -1L, -2L);
    }

    @Test
    void hasExpiredAfterItsLastMoment() {
        assertThat(certificate.hasExpired(END)).isFalse();
        assertThat(certificate.hasExpired(END.plusSeconds(1))).isTrue();
    }
}
