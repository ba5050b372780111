package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.health.HealthFinding;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WatchedCertificateTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static Validity hours(int from, int to) {
        return new Validity(NOW.plus(Duration.ofHours(from)), NOW.plus(Duration.ofHours(to)));
    }

    /** The seed determines the key. */
    private static CertificateAuthority root(int seed, Validity validity) {
        return CertificateAuthority.root("org", "root", SubjectTemplate.defaults(), validity, new Random(seed));
    }

    private static List<String> findings(CertificateAuthority issuer, Validity leaf, CertificateAuthority... known) {
        List<X509Certificate> presented = List.of(
                issuer.withValidity(leaf).issueTls("peer", List.of("peer")).certificate());
        List<X509Certificate> cas =
                Stream.of(known).map(ca -> ca.own().certificate()).toList();
        return WatchedCertificate.ofTls("server-tls", presented, cas).findings(NOW).stream()
                .map(HealthFinding::name)
                .toList();
    }

    @Test
    void anExpiredRootCountsUnlessItWasRenewedWithItsKey() {
        CertificateAuthority expired = root(1, hours(-9, -1));
        CertificateAuthority intermediate =
                expired.withValidity(hours(-9, 9000)).intermediate("org", "intermediate");

        assertThat(findings(intermediate, hours(-5, 9000), expired, intermediate, root(2, hours(-1, 9000))))
                .containsExactly("tls_ca_expired");
        assertThat(findings(intermediate, hours(-5, 9000), expired, intermediate, root(1, hours(-1, 9000))))
                .isEmpty();
    }

    @Test
    void aCertificateOfADayExpiresSoonOnlyInItsLastHours() {
        CertificateAuthority ca = root(1, hours(-99, 9000));

        assertThat(findings(ca, hours(-18, 6), ca)).isEmpty();
        assertThat(findings(ca, hours(-20, 4), ca)).containsExactly("certificate_expiring");
    }

    @Test
    void anExpiredEnrollmentCaIsOnlyAWarning() {
        OrganisationMaterial organisation =
                OrganisationMaterial.generate(OrganisationSpec.peers("Org1", "org1", 1), hours(-9, -1), new Random(1));
        SignatureProvider provider = SignatureProvider.bouncyCastle();
        Msp msp = Msp.of(organisation.mspConfig(organisation.customaryMspId()), MspVersion.V3_0, provider)
                .value();
        Identity identity = organisation
                .authority()
                .withValidity(hours(-5, 9000))
                .issueIdentity("peer", NodeRole.PEER)
                .signingIdentity(msp, provider)
                .value()
                .identity();

        WatchedCertificate watched = WatchedCertificate.ofEnrollment(msp, identity);

        assertThat(watched.findings(NOW)).map(HealthFinding::name).containsExactly("ca_expired");
        assertThat(watched.expiry().hasExpired(NOW)).isFalse();
    }
}
