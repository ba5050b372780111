package dev.grapevine.crypto.pem;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds the parts of a member's {@code tls} directory, as cryptogen or Fabric CA writes it. Each part is a {@link TlsPath}, and cryptogen's
 * names come first. Its methods throw {@link UncheckedIOException} if the directory cannot be read.
 */
public record TlsLayout(Path directory) {
    private static final String CA = "ca.crt";
    private static final String SERVER = "server.crt";
    private static final String CLIENT = "client.crt";

    public Optional<Path> roots() {
        return first(CA, TlsPath.ROOTS);
    }

    /** Finds the certificate. If the directory has one for each side, {@code side} chooses {@code client} or {@code server}. */
    public Optional<Path> certificate(String side) {
        return first(side + ".crt", SERVER, CLIENT, TlsPath.CERTIFICATES);
    }

    /** Returns the place of a {@link #certificate}'s key, which need not exist. */
    public Path key(Path certificate) {
        String file = certificate.endsWith(CLIENT) ? "client.key" : "server.key";
        return first(file, TlsPath.KEYS).orElseGet(() -> directory.resolve(file));
    }

    /** Returns the place of a server's certificate, or else cryptogen's name for it, so that an error can name a file. */
    public Path serverCertificate() {
        return first(SERVER, TlsPath.CERTIFICATES).orElseGet(() -> directory.resolve(SERVER));
    }

    public Path serverKey() {
        return key(serverCertificate());
    }

    public Path serverRoots() {
        return roots().orElseGet(() -> directory.resolve(CA));
    }

    private Optional<Path> first(String... names) {
        try {
            for (String name : names) {
                Path part = directory.resolve(name);
                if (FileLookup.isRegularFile(part) || !new PemPath(part).list().isEmpty()) {
                    return Optional.of(part);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(Printable.reason(e), e);
        }
    }
}
