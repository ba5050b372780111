package dev.grapevine.comm.grpc.tls;

import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.msp.ChainBuilder.Purpose;
import dev.grapevine.proto.RefusedException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts the certificate chains that Go's TLS accepts. Like Java's own trust manager, it checks a server's host name if the connection's
 * parameters ask for that. Java's HTTP client has no other check of the name.
 */
final class ChainTrust extends X509ExtendedTrustManager {
    private final List<X509Certificate> anchors;

    /** The first handshake reads the anchors, so that creating a context takes no time on an event loop. */
    private final Supplier<ChainBuilder> chains;

    ChainTrust(List<X509Certificate> anchors) {
        this.anchors = List.copyOf(anchors);
        chains = Suppliers.memoize(() -> ChainBuilder.trusting(der(this.anchors.stream())))::get;
    }

    private static List<ByteString> der(Stream<X509Certificate> certificates) {
        return certificates.map(Certificates::der).toList();
    }

    private void check(X509Certificate[] chain, Purpose purpose) throws CertificateException {
        try {
            chains.get().demandTlsChain(der(Stream.of(chain)), purpose, Instant.now());
        } catch (RefusedException e) {
            if (e.rejection().reason().equals(ChainBuilder.OUTSIDE_VALIDITY)) {
                // The type of this exception selects the alert, by which the other side learns that its certificate has
                // expired.
                parsed(chain[0]).checkValidity();
            }
            throw new CertificateException(CertificateFaults.clause(e.rejection()));
        }
        parsed(chain[0]);
    }

    /** Netty parses a certificate only when somebody uses it, and would then fail without a reason that an operator can act on. */
    private static X509Certificate parsed(X509Certificate leaf) throws CertificateException {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(Certificates.der(leaf).newInput());
        } catch (CertificateException e) {
            throw new CertificateException(CertificateFaults.UNREADABLE + e.getMessage());
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, Purpose.SERVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain, Purpose.SERVER);
        if (socket instanceof SSLSocket secured && asksForHost(secured.getSSLParameters())) {
            new DialledHost(Strings.nullToEmpty(secured.getHandshakeSession().getPeerHost())).requireIn(chain[0]);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain, Purpose.SERVER);
        if (asksForHost(engine.getSSLParameters())) {
            DialledHost.of(engine).requireIn(chain[0]);
        }
    }

    private static boolean asksForHost(SSLParameters parameters) {
        return !Strings.isNullOrEmpty(parameters.getEndpointIdentificationAlgorithm());
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return anchors.toArray(X509Certificate[]::new);
    }
}
