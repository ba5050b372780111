package dev.grapevine.comm.grpc.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A server's trust in its clients' certificates: any will do, or those of the roots of the moment. Names no issuers to
 * the clients, because Go's and Java's withhold a certificate that is not of one of them.
 */
public final class ClientTrust extends EngineTrust {
    /** The size of all certificates that a client presents, in bytes. The cost of reading certificates grows with the names in them. */
    static final int MAX_BYTES = 16 << 10;

    private final boolean required;
    private volatile X509ExtendedTrustManager anchored;

    /** @param required whether a certificate must be of one of the roots */
    public ClientTrust(boolean required, List<X509Certificate> roots) {
        this.required = required;
        this.anchored = TlsTrust.manager(roots);
    }

    /** From now on, for every handshake. */
    public void update(List<X509Certificate> roots) {
        anchored = TlsTrust.manager(roots);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        if (required) {
            demandShort(chain);
            anchored.checkClientTrusted(chain, authType, engine);
        }
    }

    /** Netty's certificates are not parsed before somebody asks for more than their bytes. */
    private static void demandShort(X509Certificate[] chain) throws CertificateException {
        int bytes = 0;
        for (X509Certificate certificate : chain) {
            bytes += certificate.getEncoded().length;
        }
        if (bytes > MAX_BYTES) {
            throw new CertificateException("the certificate chain has " + bytes + " bytes; the limit is " + MAX_BYTES);
        }
    }
}
