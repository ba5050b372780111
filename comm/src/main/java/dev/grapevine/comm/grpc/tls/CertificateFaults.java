package dev.grapevine.comm.grpc.tls;

import com.google.common.base.Throwables;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.proto.Rejection;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells a certificate's fault from the other failures of a connection, such as a port scan or a timeout. */
public final class CertificateFaults {
    /** A client also sends none if the server does not name its CA. */
    public static final String NO_CERTIFICATE = "it has sent no TLS certificate";

    /** Begins the clause about a certificate that no trusted CA has issued. */
    public static final String UNKNOWN_CA = "its TLS certificate is not from a trusted CA: ";

    static final String UNREADABLE = "its TLS certificate has a form that Java cannot read, and must be issued again: ";

    /** The alerts of the other side, in the words of BoringSSL and of Java. */
    private static final Pattern ALERT = Pattern.compile(
            "(?i)(?:_ALERT_|Received fatal alert: |TLSV1_)(bad_certificate|unsupported_certificate|unknown_ca|certificate_[a-z]+)");

    private CertificateFaults() {}

    /** Returns a clause about the other side; empty if no certificate has caused the failure. */
    public static Optional<String> of(@Nullable Throwable failure) {
        List<Throwable> causes = failure == null ? List.of() : Throwables.getCausalChain(failure);
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return Optional.of(Printable.of(refusedByUs(causes)));
        }
        return causes.stream()
                .flatMap(cause ->
                        ALERT.matcher(String.valueOf(cause.getMessage())).results())
                .findFirst()
                .map(alert -> "it has refused our TLS certificate with the alert "
                        + alert.group(1).toLowerCase(Locale.ROOT));
    }

    /** Whether trusting another CA may end a fault. */
    static boolean mayBeUnknownCa(String fault) {
        return fault.startsWith(UNKNOWN_CA) || fault.equals(NO_CERTIFICATE);
    }

    static String clause(Rejection refusal) {
        return (refusal.reason().equals(ChainBuilder.UNKNOWN_AUTHORITY)
                        ? UNKNOWN_CA
                        : "its TLS certificate is invalid: ")
                + refusal.detail();
    }

    private static String refusedByUs(List<Throwable> causes) {
        Throwable cause = causes.get(causes.size() - 1);
        if (cause instanceof CertificateExpiredException) {
            return "its TLS certificate has expired: " + cause.getMessage();
        }
        if (cause instanceof CertificateNotYetValidException) {
            return "its TLS certificate is not valid yet, or a clock is wrong: " + cause.getMessage();
        }
        // Java's TLS parses the certificates before it asks whether they are trusted.
        return (causes.stream().anyMatch(CertificateParsingException.class::isInstance) ? UNREADABLE : "")
                + cause.getMessage();
    }
}
