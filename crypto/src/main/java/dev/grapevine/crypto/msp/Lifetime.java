package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.proto.Verdict;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** The period in which a certificate is valid. */
public record Lifetime(String subject, Instant notBefore, Instant notAfter) {
    private static final Duration NOTICE = Duration.ofDays(28);

    public static Lifetime of(X509Certificate certificate) {
        return new Lifetime(
                Printable.of(certificate.getSubjectX500Principal().getName()),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    static Lifetime of(Certificate certificate) {
        return new Lifetime(
                Printable.of(certificate.subjectName().toString()), certificate.notBefore(), certificate.notAfter());
    }

    /** Reads a certificate; the result is empty if it does not parse. */
    public static Optional<Lifetime> ofPem(ByteString pem) {
        return Verdict.of(() -> of(Certificate.ofPem(pem))).accepted();
    }

    /** Leaves out each certificate that is also there in a renewed form, with the same subject and key. */
    static List<Lifetime> ofNewest(List<Certificate> certificates) {
        Map<ByteString, Lifetime> newest = new LinkedHashMap<>();
        for (Certificate certificate : certificates) {
            newest.merge(
                    certificate.subject().concat(certificate.publicKeyInfo()),
                    of(certificate),
                    BinaryOperator.maxBy(Comparator.comparing(Lifetime::notAfter)));
        }
        return List.copyOf(newest.values());
    }

    public boolean hasExpired(Instant now) {
        return now.isAfter(notAfter);
    }

    /** Whether it is in its last four weeks and in the last fifth of its life. Short-lived certificates are routinely renewed before that. */
    public boolean expiresSoon(Instant now) {
        if (hasExpired(now) || now.plus(NOTICE).isBefore(notAfter)) {
            return false;
        }
        long left = notAfter.getEpochSecond() - now.getEpochSecond();
        return 5 * left <= notAfter.getEpochSecond() - notBefore.getEpochSecond();
    }
}
