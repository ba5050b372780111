package dev.grapevine.crypto.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An authority that cryptogen v3 has made. Its key identifier is not the hash of its public key, as it is in v2. */
class CertificateAuthorityTest {
    private static final Instant FOUNDED = Instant.parse("2026-12-22T02:31:00Z");

    private ByteString certificate;
    private ByteString key;

    @BeforeEach
    void unpack(@TempDir Path folder) {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        Path authority = folder.resolve("crypto/peerOrganizations/org1.lab/tlsca");
        certificate = RecordedNetwork.bytes(authority.resolve("tlsca.org1.lab-cert.pem"));
        key = RecordedNetwork.bytes(authority.resolve("priv_sk"));
    }

    private static Optional<CertificateAuthority> find(ByteString pem, Instant now) {
        return CertificateAuthority.find(pem, Validity.startingNow(now), new Random(1));
    }

    @Test
    void issuesCertificatesThatChainToIt() throws GeneralSecurityException {
        Instant later = FOUNDED.plus(Duration.ofDays(1));
        CertificateAuthority authority = find(key.concat(certificate), later).orElseThrow();
        X509Certificate issued =
                authority.issueTls("peer9", List.of("localhost")).certificate();
        PKIXParameters trust =
                new PKIXParameters(Set.of(new TrustAnchor(authority.own().certificate(), null)));
        trust.setRevocationEnabled(false);
        trust.setDate(Date.from(later));

        assertThat(CertPathValidator.getInstance("PKIX")
                        .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(issued)), trust))
                .isNotNull();
    }

    @Test
    void issuesNothingThatBeginsBeforeItself() {
        CertificateAuthority authority = find(certificate.concat(key), FOUNDED).orElseThrow();

        assertThat(authority.issueIdentity("peer9", NodeRole.PEER).certificate().getNotBefore())
                .isEqualTo(FOUNDED);
    }

    @Test
    void isNotFoundWithAnotherKey() {
        assertThat(find(certificate.concat(GeneratedKey.from(new Random(2)).pem()), FOUNDED))
                .isEmpty();
    }
}
