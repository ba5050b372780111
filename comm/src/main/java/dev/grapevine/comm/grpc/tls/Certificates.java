package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import io.grpc.Attributes;
import io.grpc.Grpc;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Returns the bytes of TLS certificates. */
public final class Certificates {
    private Certificates() {}

    public static ByteString der(Certificate certificate) {
        try {
            return ByteString.copyFrom(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate always has its DER", e);
        }
    }

    /** Returns the DER of the certificate that the other side of a call has presented, or no bytes if there is none. */
    public static ByteString presented(Attributes call) {
        SSLSession session = call.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return session == null ? ByteString.EMPTY : der(session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException none) {
            return ByteString.EMPTY;
        }
    }

    /** Returns the SHA-256 of the {@link #presented} certificate, or no bytes if there is none. */
    public static ByteString presentedHash(Attributes call) {
        ByteString der = presented(call);
        return der.isEmpty() ? der : Sha256.of(der);
    }
}
