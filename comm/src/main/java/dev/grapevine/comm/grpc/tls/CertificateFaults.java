package dev.grapevine.comm.grpc.tls;

import com.google.common.base.Throwables;
import dev.grapevine.proto.Printable;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells a certificate's fault from the other failures of a connection, such as a port scan or a timeout. */
public final class CertificateFaults {
    /** A client also sends none if the server does not name its CA. */
    public static final String NO_CERTIFICATE = "it has sent no TLS certificate";

    private static final String UNKNOWN_CA = "its TLS certificate is not from a trusted CA: ";

    /** The alerts of the other side, in the words of BoringSSL and of Java. */
    private static final Pattern ALERT = Pattern.compile(
            "(?i)(?:_ALERT_|Received fatal alert: |TLSV1_)(bad_certificate|unsupported_certificate|unknown_ca|certificate_[a-z]+)");

    private CertificateFaults() {}

    /** Returns a clause about the other side; empty if no certificate has caused the failure. */
    public static Optional<String> of(@Nullable Throwable failure) {
        List<Throwable> causes = failure == null ? List.of() : Throwables.getCausalChain(failure);
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return Optional.of(Printable.of(refusedByUs(causes.get(causes.size() - 1))));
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

    private static String refusedByUs(Throwable cause) {
        if (cause instanceof CertificateExpiredException) {
            return "its TLS certificate has expired: " + cause.getMessage();
        }
        if (cause instanceof CertificateNotYetValidException) {
            return "its TLS certificate is not valid yet, or a clock is wrong: " + cause.getMessage();
        }
        // Java validates a chain, instead of building one, only if a trusted CA has the name of its issuer. Without key
        // identifiers, it tries that key.
        if (cause instanceof SignatureException
                || (cause instanceof CertPathValidatorException invalid
                        && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR)) {
            return UNKNOWN_CA + "its CA has the same name as a trusted one, as when certificates are generated twice";
        }
        return cause instanceof CertPathBuilderException
                ? UNKNOWN_CA + cause.getMessage()
                : String.valueOf(cause.getMessage());
    }
}
