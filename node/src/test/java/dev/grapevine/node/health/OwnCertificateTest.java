package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class OwnCertificateTest {
    private static final Instant END = Instant.parse("2030-03-31T12:00:00Z");
    private final OwnCertificate certificate = new OwnCertificate("enrollment", END);

    @Test
    void hasExpiredAfterItsLastMoment() {
        assertThat(certificate.hasExpired(END)).isFalse();
        assertThat(certificate.hasExpired(END.plusSeconds(1))).isTrue();
    }
}
