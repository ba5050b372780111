package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.grapevine.comm.grpc.TestCa;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateFaultsTest {
    private static String faultOf(X509Certificate trusted, X509Certificate... shown) {
        Throwable failure =
                catchThrowable(() -> TlsTrust.manager(List.of(trusted)).checkServerTrusted(shown, "UNKNOWN"));
        return CertificateFaults.of(failure).orElseThrow();
    }

    private static CertificateAuthority generated(String name, int seed) {
        return CertificateAuthority.root(
                "org", name, SubjectTemplate.defaults(), Validity.startingNow(Instant.now()), new Random(seed));
    }

    @ParameterizedTest
    @CsvSource({"tls-ca, true", "other-ca, false"})
    void tellsACaThatWasGeneratedTwiceFromAnyOtherUnknownCa(String issuer, boolean isNamesake) {
        String withKeyIdentifiers = faultOf(
                generated("tls-ca", 1).own().certificate(),
                generated(issuer, 2).issueTls("peer0", List.of()).certificate());
        String without = faultOf(
                new TestCa("tls-ca").certificate(),
                new TestCa(issuer).issue("peer0").chain().get(0));

        assertThat(List.of(withKeyIdentifiers, without))
                .allMatch(
                        fault -> fault.contains("not from a trusted CA") && fault.contains("same name") == isNamesake);
    }
}
