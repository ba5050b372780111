package dev.grapevine.comm.grpc.tls;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.proto.Printable;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The authorities whose TLS certificates are believed. Roots and intermediates alike are anchors, as in Go's certificate pools.
 *
 * @param servers of the peers that we dial: our own TLS root and those of the application organisations of all joined
 *     channels
 * @param clients of the peers that dial us, if they must present one: the same and the configured client roots
 * @param anywhere whether a server's certificate may name any host: who it is the handshake of gossip proves
 */
public record TlsTrust(List<X509Certificate> servers, List<X509Certificate> clients, boolean anywhere) {
    public TlsTrust {
        servers = List.copyOf(servers);
        clients = List.copyOf(clients);
    }

    /** Trust in servers whose certificates name the host that was dialled. */
    public TlsTrust(List<X509Certificate> servers, List<X509Certificate> clients) {
        this(servers, clients, false);
    }

    /**
     * The same certificates, each text holding one or more in PEM, for both.
     *
     * @throws IllegalArgumentException if one does not parse
     */
    public static TlsTrust ofPem(List<ByteString> roots) {
        List<X509Certificate> all = new ArrayList<>();
        roots.forEach(pem -> all.addAll(new PemText("a TLS CA", pem).certificates()));
        return new TlsTrust(all, all);
    }

    /** Believes certificates that chain up to one of {@code anchors}. */
    public static X509ExtendedTrustManager manager(List<X509Certificate> anchors) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < anchors.size(); i++) {
                store.setCertificateEntry("anchor" + i, anchors.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return Stream.of(factory.getTrustManagers())
                    .filter(X509ExtendedTrustManager.class::isInstance)
                    .map(X509ExtendedTrustManager.class::cast)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no PKIX manager of " + TrustManager.class));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java platform has PKIX and PKCS12", e);
        }
    }

    /** Returns Java's reason for refusing a server's certificates, whichever host they name; empty if it accepts them. */
    public static Optional<String> refusal(List<X509Certificate> chain, List<X509Certificate> anchors) {
        if (anchors.isEmpty()) {
            return Optional.of("no TLS CA is configured");
        }
        try {
            manager(anchors).checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(
                    Printable.of(String.valueOf(Throwables.getRootCause(e).getMessage())));
        }
    }

    /** Whether one of the CAs has issued a certificate of the chain. If so, trusting another CA will not end a {@link #refusal}. */
    public static boolean knowsIssuer(List<X509Certificate> chain, List<X509Certificate> anchors) {
        return chain.stream()
                .anyMatch(certificate -> anchors.stream().anyMatch(ca -> TlsPath.hasIssued(ca, certificate)));
    }

    /** Checks that a server's certificate names the host that was dialled, by Go's rules. */
    public static void requireHost(X509Certificate certificate, String host) throws SSLException {
        try {
            if (!new DialledHost(host).isNamedBy(certificate)) {
                throw new SSLPeerUnverifiedException(
                        "its certificate is valid for " + DialledHost.namesIn(certificate) + ", not " + host);
            }
        } catch (CertificateParsingException e) {
            throw new SSLException("the names in its certificate cannot be read", e);
        }
    }

    /** Returns the DNS names and IP addresses in a certificate. One whose names cannot be read is valid for no host. */
    public static List<String> hostsOf(X509Certificate certificate) {
        try {
            return DialledHost.all(certificate);
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
