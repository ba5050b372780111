package dev.grapevine.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.IssuedCertificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifetimeTest {
    private static final Instant END = Instant.parse("2030-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "P365D, P28DT1S, false, false",
        "P365D, P28D, true, false",
        "P10D, P2DT1S, false, false",
        "P10D, P2D, true, false",
        "P10D, PT0S, true, false",
        "P10D, -PT1S, false, true"
    })
    void aCertificateExpiresSoonInItsLastFourWeeksAndItsLastFifth(
            Duration life, Duration left, boolean soon, boolean expired) {
        Lifetime lifetime = new Lifetime("CN=peer", END.minus(life), END);

        assertThat(lifetime.expiresSoon(END.minus(left))).isEqualTo(soon);
        assertThat(lifetime.hasExpired(END.minus(left))).isEqualTo(expired);
    }

    @Test
    void anMspListsItsCasAndTheChainOfAMember() {
        Organisation organisation = new Organisation();
        Msp msp = organisation.msp();
        IssuedCertificate root = organisation.authority().own();
        IssuedCertificate peer = organisation.authority().issueIdentity("peer", NodeRole.PEER);

        assertThat(msp.caLifetimes()).containsExactly(of(root.pem()));
        assertThat(msp.tlsCaLifetimes())
                .containsExactly(of(organisation.config().getTlsRootCerts(0)));
        assertThat(msp.chainLifetimes(Organisation.identity(msp, peer)))
                .containsExactly(of(peer.pem()), of(root.pem()));
        assertThat(msp.chainLifetimes(Organisation.identity(msp, root))).containsExactly(of(root.pem()));
    }

    private static Lifetime of(ByteString pem) {
        return Lifetime.ofPem(pem).orElseThrow();
    }
}
