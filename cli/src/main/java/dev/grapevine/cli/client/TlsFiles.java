package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.pem.PemText;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import org.jspecify.annotations.Nullable;

/** The PEM files of a TLS client, or the directories in which Fabric CA puts them; without roots nothing is encrypted. */
public record TlsFiles(
        @Nullable Path roots,
        @Nullable Path certificate,
        @Nullable Path key) {
    /** TLS with these files; null for none. */
    @Nullable
    SslContext context() {
        if (!areForTls()) {
            return null;
        }
        try {
            return ClientChannels.tlsForOneConnection(
                    own().<KeyManager>map(TlsCredentials::keyManager),
                    authorities(Objects.requireNonNull(roots)).certificates());
        } catch (UncheckedIOException | IllegalArgumentException e) {
            throw new CommandFailure("cannot use the TLS files", e);
        }
    }

    /** SHA-256 of the certificate's DER, which some requests must carry; empty without a certificate. */
    ByteString certificateHash() {
        return own().map(TlsCredentials::hash).orElse(ByteString.EMPTY);
    }

    private Optional<TlsCredentials> own() {
        return haveCertificate()
                ? Optional.of(credentials(Objects.requireNonNull(certificate), Objects.requireNonNull(key)))
                : Optional.empty();
    }

    private static PemText authorities(Path roots) {
        return roots.endsWith("tlscacerts")
                ? new PemText(roots.toString(), TlsDirectory.withIntermediates(roots))
                : PemText.read(roots);
    }

    private static TlsCredentials credentials(Path certificate, Path key) {
        if (!certificate.endsWith("signcerts") && !key.endsWith("keystore")) {
            return TlsCredentials.ofFiles(certificate, key);
        }
        ByteString chain = new PemFiles(certificate).joined();
        return TlsCredentials.ofPem(chain, new PemFiles(key).keyOf(chain));
    }

    boolean areForTls() {
        return !isAbsent(roots);
    }

    /** Whether the client shows who it is. */
    boolean haveCertificate() {
        return areForTls() && !isAbsent(certificate) && !isAbsent(key);
    }

    private static boolean isAbsent(@Nullable Path file) {
        return file == null || file.toString().isEmpty();
    }
}
