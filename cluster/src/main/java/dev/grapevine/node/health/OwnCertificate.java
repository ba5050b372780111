package dev.grapevine.node.health;

import dev.grapevine.proto.api.PublicApi;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate of this node whose expiry is monitored.
 *
 * @param use the certificate's purpose, such as {@code enrollment} or {@code server-tls}
 * @param notAfter the time at which it expires
 */
@PublicApi
public record OwnCertificate(String use, Instant notAfter) {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration DAY = Duration.ofDays(1);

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

    /** When its end is first worth a warning: four weeks before. */
    Instant firstWarning() {
        return notAfter.minus(WEEK.multipliedBy(4));
    }

    /** When to warn again after a warning: a week later, a day later in the last week and after the end, and at the end. */
    Instant nextWarning(Instant now) {
        if (hasExpired(now)) {
            return now.plus(DAY);
        }
        Instant next = now.plus(now.isBefore(notAfter.minus(WEEK)) ? WEEK : DAY);
        return next.isBefore(notAfter) ? next : notAfter;
    }

    /** Warns of its end; returns when to warn again. */
    Instant warn(Instant now) {
        if (hasExpired(now)) {
            LOG.error(
                    "Certificate has expired, so other nodes refuse it: certificate={} notAfter={}. Renew"
                            + " it; 'grapevine node start' loads the new one automatically",
                    use,
                    notAfter);
        } else {
            LOG.warn(
                    "Certificate expires soon: certificate={} notAfter={} daysLeft={}. Renew it; 'grapevine"
                            + " node start' loads the new one automatically",
                    use,
                    notAfter,
                    Duration.between(now, notAfter).toDays());
        }
        return nextWarning(now);
    }
}
