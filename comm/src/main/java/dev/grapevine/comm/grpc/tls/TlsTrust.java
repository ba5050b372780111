package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.proto.Verdict;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The authorities whose TLS certificates are believed. Roots and intermediates alike are anchors, as in Go's certificate pools.
 *
 * @param servers of the peers that we dial: our own TLS root and those of the application organisations of all joined
 *     channels
 * @param clients of the peers that dial us, if they must present one: the same and the configured client roots
 * @param anywhere whether a server's certificate may name any host: who it is the handshake of gossip proves
 */
public record TlsTrust(List<X509Certificate> servers, List<X509Certificate> clients, boolean anywhere) {
    private static final Logger LOG = LoggerFactory.getLogger(TlsTrust.class);

    public TlsTrust {
        servers = List.copyOf(servers);
        clients = List.copyOf(clients);
    }

    /** Trust in servers whose certificates name the host that was dialled. */
    public TlsTrust(List<X509Certificate> servers, List<X509Certificate> clients) {
        this(servers, clients, false);
    }

    /**
     * The same certificates, each text holding one or more in PEM, for both. A CA that only Go can read is skipped with a warning, so that it
     * does not cost the trust in all others.
     *
     * @throws IllegalArgumentException if a text has no certificate for Go either
     */
    public static TlsTrust ofPem(List<ByteString> roots) {
        List<X509Certificate> all = new ArrayList<>();
        for (ByteString pem : roots) {
            try {
                all.addAll(new PemText("a TLS CA", pem).certificates());
            } catch (IllegalArgumentException e) {
                if (Pem.first(pem)
                        .filter(block -> Verdict.of(() -> ChainBuilder.alternativeNames(block.content()))
                                .isAccepted())
                        .isEmpty()) {
                    throw e;
                }
                LOG.warn("A TLS CA is not trusted, because Java cannot read it: {}", Printable.reason(e));
            }
        }
        return new TlsTrust(all, all);
    }

    /** Believes the certificates that Go believes with {@code anchors} as its roots. */
    public static X509ExtendedTrustManager manager(List<X509Certificate> anchors) {
        return new ChainTrust(anchors);
    }

    /** Returns the fault of a server's certificates as a clause about the server, whichever host they name; empty if they are accepted. */
    public static Optional<String> refusal(List<X509Certificate> chain, List<X509Certificate> anchors) {
        try {
            manager(anchors).checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return Optional.empty();
        } catch (CertificateException e) {
            return CertificateFaults.of(e);
        }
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
