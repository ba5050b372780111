package dev.grapevine.node.health;

import dev.grapevine.proto.api.PublicApi;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * A certificate of this node whose expiry is monitored.
 *
 * @param use the certificate's purpose, such as {@code enrollment} or {@code server-tls}
 * @param notAfter the time at which it expires
 */
@PublicApi
public record OwnCertificate(String use, Instant notAfter) {

    /** Describes a certificate chain, which expires as soon as any of its certificates does. */
    public static OwnCertificate ofChain(String use, List<X509Certificate> chain) {
        return new OwnCertificate(
                use,
                chain.stream()
                        .map(certificate -> certificate.getNotAfter().toInstant())
                        .min(Instant::compareTo)
                        .orElseThrow());
    }

    public boolean hasExpired(Instant now) {
        return now.isAfter(notAfter);
    }
}
