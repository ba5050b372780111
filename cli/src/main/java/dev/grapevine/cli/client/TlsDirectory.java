package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.comm.grpc.tls.Certificates;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.TlsLayout;
import dev.grapevine.crypto.pem.TlsPath;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A {@link TlsLayout} that a command reads, so each error is a {@link CommandFailure}. */
public record TlsDirectory(Path path) {
    /**
     * The PEM text of a server's three files.
     *
     * @param chain the certificate, followed by its intermediate CAs
     * @param key only that certificate's key
     */
    public record ServerFiles(ByteString chain, ByteString key, ByteString authorities) {}

    /** Returns the file or the directory of the root CAs. */
    public Optional<Path> roots() {
        return PemFiles.reading(new TlsLayout(path)::roots);
    }

    /**
     * Returns the file or the directory of the member's certificate.
     *
     * @param side {@code client} or {@code server}, which decides if there is a certificate for each
     */
    public Optional<Path> certificate(String side) {
        return PemFiles.reading(() -> new TlsLayout(path).certificate(side));
    }

    /** Returns the file or the directory that has the key of a {@link #certificate}. */
    public Path key(Path certificate) {
        return PemFiles.reading(() -> new TlsLayout(path).key(certificate));
    }

    /** Reads root CAs, and the intermediate CAs that Fabric CA writes beside them. */
    public static ByteString withIntermediates(Path roots) {
        return PemFiles.reading(new TlsPath(roots)::withIntermediates).text();
    }

    /** Reads the files, and refuses a certificate that has been superseded or with which no peer starts. */
    public ServerFiles serverFiles() {
        Path certificate = required(certificate("server"), "server.crt or in signcerts");
        List<X509Certificate> certificates = PemFiles.reading(new TlsPath(certificate)::chain);
        if (certificate.endsWith("server.crt")) {
            requireCurrent(certificate, certificates.get(0));
        }
        ByteString chain =
                ByteString.copyFrom(certificates.stream().map(TlsDirectory::pem).toList());
        ByteString key = new PemFiles(key(certificate)).keyOf(chain);
        try {
            TlsCredentials.ofPem(chain, key);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(certificate + " cannot be used: " + e.getMessage());
        }
        return new ServerFiles(chain, key, withIntermediates(required(roots(), "ca.crt or in tlscacerts")));
    }

    /** A reenrollment renews {@code signcerts} but not its copy. Fabric CA rounds its times, so both may start at the same one. */
    private void requireCurrent(Path file, X509Certificate leaf) {
        Path signcerts = path.resolve("signcerts");
        if (new PemFiles(signcerts).list().isEmpty()) {
            return;
        }
        X509Certificate enrolled =
                PemFiles.reading(new TlsPath(signcerts)::chain).get(0);
        Instant start = leaf.getNotBefore().toInstant();
        if (!enrolled.equals(leaf) && !enrolled.getNotBefore().toInstant().isBefore(start)) {
            throw new CommandFailure(file + " seems to be outdated, because " + signcerts
                    + " has another certificate that is not older; write server.crt, server.key and ca.crt again,"
                    + " or delete them");
        }
    }

    private Path required(Optional<Path> found, String places) {
        return found.filter(part -> !new PemFiles(part).list().isEmpty())
                .orElseThrow(() -> new CommandFailure(path + " has no PEM text in " + places));
    }

    private static ByteString pem(X509Certificate certificate) {
        return Pem.encode("CERTIFICATE", Certificates.der(certificate));
    }
}
