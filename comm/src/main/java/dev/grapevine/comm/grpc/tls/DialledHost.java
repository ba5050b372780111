package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.AlternativeNames;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.RefusedException;
import java.net.InetAddress;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;

/**
 * The host that a TLS connection was made to, and whether a certificate is its own. Judges as Go does ({@code
 * x509.VerifyHostname}), because Java refuses names that are common in networks of Fabric, such as those with an underscore.
 *
 * @param name a host name or an IP address; an IPv6 address may stand in brackets
 */
public record DialledHost(String name) {
    public static DialledHost of(SSLEngine engine) {
        String peer = String.valueOf(engine.getPeerHost());
        // Where Java's URI finds no host, gRPC gives the port along with it.
        return new DialledHost(
                engine.getPeerPort() >= 0
                        ? peer
                        : Endpoint.parse(peer).accepted().map(Endpoint::host).orElse(peer));
    }

    /** Whether a certificate names this host. Its common name has no meaning. */
    public boolean isNamedBy(X509Certificate certificate) throws CertificateParsingException {
        return namesOf(certificate).filter(names -> names.hasHost(name)).isPresent();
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
                        names.dnsNames().stream(), names.ipAddresses().stream().map(InetAddress::getHostAddress)))
                .toList();
    }

    private static Optional<AlternativeNames> namesOf(X509Certificate certificate) throws CertificateParsingException {
        try {
            return ChainBuilder.alternativeNames(ByteString.copyFrom(certificate.getEncoded()));
        } catch (CertificateEncodingException | RefusedException e) {
            throw new CertificateParsingException(e.getMessage(), e);
        }
    }
}
