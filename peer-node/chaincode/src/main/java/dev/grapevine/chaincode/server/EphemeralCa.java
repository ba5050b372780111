package dev.grapevine.chaincode.server;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.ServerChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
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
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The CA of the server for chaincode and of its clients. It exists in memory only, so no certificate outlives the peer's process. Safe from any thread. */
final class EphemeralCa {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private final CertificateAuthority ca = CertificateAuthority.root(
            "Grapevine", "chaincode CA", SubjectTemplate.defaults(), validity(), new SecureRandom());

    private PeerConnection.@Nullable Tls spare;

    /** Certificates begin a day ago, as a Go peer's do, since a container may run on a host with another clock. */
    private static Validity validity() {
        Instant now = Instant.now();
        return new Validity(now.minus(DAY), now.plus(LIFETIME));
    }

    /** @param expected whether a certificate, in DER, belongs to a launch in progress */
    SslContext server(String host, Predicate<ByteString> expected) throws SSLException {
        IssuedCertificate own = ca.issueTls("peer", List.of(host));
        return ServerChannels.mutualTls(
                TlsCredentials.ofPem(own.pem(), own.keyPem()), ca.own().certificate(), expected);
    }

    /** The credentials for one launch. */
    synchronized PeerConnection.Tls client() {
        PeerConnection.Tls taken = spare == null ? issue() : spare;
        spare = null;
        return taken;
    }

    /**
     * Issues the credentials of the next launch in advance, so that the restart of a crashed chaincode does not wait for them. They may wait for
     * months, and so are valid as long as the CA; the {@link Registry} accepts them only during their launch.
     */
    synchronized void prepare() {
        if (spare == null) {
            spare = issue();
        }
    }

    private PeerConnection.Tls issue() {
        IssuedCertificate issued = ca.issueTls("chaincode", List.of());
        // A Go peer writes PKCS#8 under the label of SEC 1, and shims and builders have met no other form.
        ByteString key = Pem.encode("EC PRIVATE KEY", der(issued.keyPem()));
        return new PeerConnection.Tls(issued.pem(), key, ca.own().pem());
    }

    static ByteString der(ByteString pem) {
        return Pem.first(pem).orElseThrow().content();
    }
}
