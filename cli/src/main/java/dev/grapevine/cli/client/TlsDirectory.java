package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A member's {@code tls} directory, as cryptogen or Fabric CA writes it. */
public record TlsDirectory(Path path) {
    /** Returns the file or the directory of the root CAs. */
    public Optional<Path> roots() {
        return first("ca.crt", "tlscacerts");
    }

    /**
     * Returns the file or the directory of the member's certificate.
     *
     * @param side {@code client} or {@code server}, which decides if there is a certificate for each
     */
    public Optional<Path> certificate(String side) {
        return first(side + ".crt", "server.crt", "client.crt", "signcerts");
    }

    /** Returns the file or the directory that has the key of a {@link #certificate}. */
    public Path key(Path certificate) {
        String file = certificate.endsWith("client.crt") ? "client.key" : "server.key";
        return first(file, "keystore").orElseGet(() -> path.resolve(file));
    }

    /** Reads root CAs, and the intermediate CAs that Fabric CA writes beside them. */
    public static ByteString withIntermediates(Path roots) {
        return new PemFiles(roots).joined().concat(new PemFiles(roots.resolveSibling("tlsintermediatecerts")).joined());
    }

    private Optional<Path> first(String... names) {
        return Stream.of(names)
                .map(path::resolve)
                .filter(found -> Files.isRegularFile(found)
                        || !new PemFiles(found).list().isEmpty())
                .findFirst();
    }
}
