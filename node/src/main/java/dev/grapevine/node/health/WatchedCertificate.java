package dev.grapevine.node.health;

import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A certificate of this node with its CAs.
 *
 * @param use its purpose, as in {@link OwnCertificate}
 * @param chain the certificate, followed by its CAs up to the root
 * @param presented those that the node sends. Other nodes may have renewed copies of the rest
 */
public record WatchedCertificate(String use, List<Lifetime> chain, List<Lifetime> presented) {
    /** Fabric validates an identity as of the day of its issue, so its CAs may expire. */
    private static final String ENROLLMENT = "enrollment";

    public static WatchedCertificate of(OwnCertificate certificate) {
        List<Lifetime> chain = List.of(new Lifetime("", Instant.MIN, certificate.notAfter()));
        return new WatchedCertificate(certificate.use(), chain, chain);
    }

    public static WatchedCertificate ofEnrollment(Msp msp, Identity identity) {
        List<Lifetime> chain = msp.chainLifetimes(identity);
        return new WatchedCertificate(ENROLLMENT, chain, chain.subList(0, 1));
    }

    /** Completes a presented chain from the known CAs. Of several certificates for one CA, the one that expires last counts. */
    public static WatchedCertificate ofTls(String use, List<X509Certificate> presented, List<X509Certificate> cas) {
        List<X509Certificate> candidates = new ArrayList<>(cas);
        candidates.addAll(presented);
        List<Lifetime> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(presented.get(0));
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(Lifetime.of(last));
            candidates.removeIf(ca -> ca.getPublicKey().equals(last.getPublicKey()));
            next = candidates.stream()
                    .filter(ca -> TlsPath.hasIssued(ca, last))
                    .max(Comparator.comparing(X509Certificate::getNotAfter));
        }
        return new WatchedCertificate(
                use,
                List.copyOf(chain),
                presented.stream().map(Lifetime::of).filter(chain::contains).toList());
    }

    /** The time from which all other nodes refuse the certificate. */
    public OwnCertificate expiry() {
        return new OwnCertificate(use, firstToExpire(presented).notAfter());
    }

    /** The time from which nodes with the same CAs refuse the certificate. */
    Instant endOfTrust() {
        return firstToExpire(use.equals(ENROLLMENT) ? presented : chain).notAfter();
    }

    private static Lifetime firstToExpire(List<Lifetime> links) {
        return Collections.min(links, Comparator.comparing(Lifetime::notAfter));
    }

    public List<HealthFinding> findings(Instant now) {
        List<HealthFinding> findings = new ArrayList<>();
        for (Lifetime link : chain) {
            if (link.expiresSoon(now)) {
                findings.add(finding(Problem.CERTIFICATE_EXPIRING, link, "expires at " + link.notAfter()));
            } else if (link.hasExpired(now) && presented.contains(link)) {
                findings.add(finding(
                        Problem.CERTIFICATE_EXPIRED,
                        link,
                        "expired at " + link.notAfter() + ", so other nodes refuse it"));
            } else if (link.hasExpired(now)) {
                findings.add(finding(
                        use.equals(ENROLLMENT) ? Problem.CA_EXPIRED : Problem.TLS_CA_EXPIRED,
                        link,
                        "expired at " + link.notAfter()));
            }
        }
        return findings;
    }

    private HealthFinding finding(Problem problem, Lifetime link, String words) {
        return problem.of(
                use + " certificate",
                link.equals(chain.get(0)) ? words : "has the CA " + link.subject() + " in its chain, which " + words);
    }
}
