package dev.grapevine.chaincode.server;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.ServerChannels;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pem.Pem;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLException;

/** The CA of the server for chaincode and of its clients. It exists in memory only, so no certificate outlives the peer's process. */
final class EphemeralCa {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private final CertificateAuthority ca = CertificateAuthority.root(
            "Grapevine", "chaincode CA", SubjectTemplate.defaults(), validity(LIFETIME), new SecureRandom());

    /** Certificates begin a day ago, as a Go peer's do, since a container may run on a host with another clock. */
    private static Validity validity(Duration lifetime) {
        Instant now = Instant.now();
        return new Validity(now.minus(DAY), now.plus(lifetime));
    }

    SslContext server(String host) throws SSLException {
        IssuedCertificate own = ca.issueTls("peer", List.of(host));
        return ServerChannels.mutualTls(
                TlsCredentials.ofPem(own.pem(), own.keyPem()), ca.own().certificate());
    }

    PeerConnection.Tls client() {
        IssuedCertificate issued = ca.withValidity(validity(DAY)).issueTls("chaincode", List.of());
        // A Go peer writes PKCS#8 under the label of SEC 1, and shims and builders have met no other form.
        ByteString key = Pem.encode("EC PRIVATE KEY", der(issued.keyPem()));
        return new PeerConnection.Tls(issued.pem(), key, ca.own().pem());
    }

    static ByteString der(ByteString pem) {
        return Pem.first(pem).orElseThrow().content();
    }
}
