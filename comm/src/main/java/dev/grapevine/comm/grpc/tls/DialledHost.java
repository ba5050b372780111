package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.AlternativeNames;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.RefusedException;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The host that a TLS connection was made to, and whether a certificate is its own. Judges as Go does ({@code
 * x509.VerifyHostname}), because Java refuses names that are common in networks of Fabric, such as those with an underscore.
 *
 * @param name a host name or an IP address; an IPv6 address may stand in brackets
 */
public record DialledHost(String name) {
    private static final String LABEL = "[a-z0-9_][a-z0-9_-]*";
    private static final Pattern HOST_NAME = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*+\\.?");
    private static final Pattern NAME_IN_CERTIFICATE =
            Pattern.compile("(?:\\*\\.)?" + LABEL + "(?:\\." + LABEL + ")*+");

    public static DialledHost of(SSLEngine engine) {
        String peer = String.valueOf(engine.getPeerHost());
        // Where Java's URI finds no host, gRPC gives the port along with it.
        return new DialledHost(
                engine.getPeerPort() >= 0
                        ? peer
                        : Endpoint.parse(peer).accepted().map(Endpoint::host).orElse(peer));
    }

    /**
     * Whether a certificate names this host. An IP address must be among its IP addresses, a name among its DNS names; there a
     * first label of {@code *} stands for any one label. The common name has no meaning. Names that are no host names must be
     * equal to the letter but for capitals.
     */
    public boolean isNamedBy(X509Certificate certificate) throws CertificateParsingException {
        InetAddress address = address(name);
        String host = lower(name);
        return namesOf(certificate)
                .filter(names -> address != null
                        ? addresses(names).anyMatch(address::equals)
                        : names.dnsNames().stream().anyMatch(each -> isSame(lower(each), host)))
                .isPresent();
    }

    /** @throws CertificateException if the certificate does not name this host */
    void requireIn(X509Certificate certificate) throws CertificateException {
        if (!isNamedBy(certificate)) {
            throw new CertificateException("the certificate is not for " + name + " but for " + namesIn(certificate));
        }
    }

    /** All that a certificate names, for a person. */
    static String namesIn(X509Certificate certificate) throws CertificateParsingException {
        List<String> names = all(certificate);
        return names.isEmpty() ? "no host" : String.join(", ", names);
    }

    static List<String> all(X509Certificate certificate) throws CertificateParsingException {
        return namesOf(certificate).stream()
                .flatMap(names -> Stream.concat(
                        names.dnsNames().stream(), addresses(names).map(InetAddress::getHostAddress)))
                .toList();
    }

    private static boolean isSame(String pattern, String host) {
        if (!HOST_NAME.matcher(host).matches()
                || !NAME_IN_CERTIFICATE.matcher(pattern).matches()) {
            return !host.isEmpty() && !host.equals(".") && pattern.equals(host);
        }
        String known = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        int dot = known.indexOf('.');
        return pattern.startsWith("*")
                ? pattern.substring(1).equals(dot < 0 ? "" : known.substring(dot))
                : pattern.equals(known);
    }

    private static Optional<AlternativeNames> namesOf(X509Certificate certificate) throws CertificateParsingException {
        try {
            return ChainBuilder.alternativeNames(ByteString.copyFrom(certificate.getEncoded()));
        } catch (CertificateEncodingException | RefusedException e) {
            throw new CertificateParsingException(e.getMessage(), e);
        }
    }

    private static Stream<InetAddress> addresses(AlternativeNames names) {
        return names.addresses().stream().map(bytes -> {
            try {
                return InetAddress.getByAddress(bytes.toByteArray());
            } catch (UnknownHostException e) {
                throw new IllegalStateException("the parser admits only addresses of 4 and 16 bytes", e);
            }
        });
    }

    /** The IP address that a text is; null if it is none. */
    private static @Nullable InetAddress address(String text) {
        boolean bracketed = text.startsWith("[") && text.endsWith("]");
        return NetUtil.createInetAddressFromIpAddressString(bracketed ? text.substring(1, text.length() - 1) : text);
    }

    /** Changes the letters of ASCII only: others must not become one of them. */
    private static String lower(String text) {
        return text.chars()
                .map(c -> c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
