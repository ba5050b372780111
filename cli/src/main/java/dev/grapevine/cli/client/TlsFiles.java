package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.pem.TlsPath;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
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
        return context(this::authorities);
    }

    /** TLS with these files, by the library that a peer uses. */
    SslContext nativeContext() {
        return ClientChannels.tls(own().map(TlsCredentials::keyManager), authorities());
    }

    private List<X509Certificate> authorities() {
        return new TlsPath(Objects.requireNonNull(roots)).authorities().certificates();
    }

    /** TLS with this certificate and key, and the given certificates in the place of the roots. */
    SslContext context(Supplier<List<X509Certificate>> trusted) {
        try {
            return ClientChannels.tlsForOneConnection(own().<KeyManager>map(TlsCredentials::keyManager), trusted.get());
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
                ? Optional.of(TlsCredentials.ofFiles(Objects.requireNonNull(certificate), Objects.requireNonNull(key)))
                : Optional.empty();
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
