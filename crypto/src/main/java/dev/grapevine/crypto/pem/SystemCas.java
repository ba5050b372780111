package dev.grapevine.crypto.pem;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The CAs that a Go peer trusts if no CA file is configured. They are the operating system's, and a packaged Java runtime may have none of its own. */
public final class SystemCas {
    /** The bundles of Debian, Red Hat, SUSE and Alpine. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";

    private SystemCas() {}

    /** Returns the CAs. If there are none, the error names {@code caKeys} as the settings that can supply one. */
    public static List<X509Certificate> of(Map<String, String> environment, String caKeys)
            throws IOException, GeneralSecurityException {
        String named = environment.getOrDefault("SSL_CERT_FILE", "");
        Optional<Path> bundle = named.isEmpty()
                ? BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst()
                : Optional.of(Path.of(named));
        Set<X509Certificate> cas = new LinkedHashSet<>(
                bundle.isPresent() ? PemText.read(bundle.get()).certificates() : ofJava());
        String directories = environment.getOrDefault("SSL_CERT_DIR", "");
        // Go reads the system's directories beside a named file too, which would defeat an operator's choice of fewer
        // CAs.
        Splitter.on(':')
                .omitEmptyStrings()
                .split(directories.isEmpty() && named.isEmpty() ? DIRECTORIES : directories)
                .forEach(directory -> cas.addAll(inDirectory(Path.of(directory))));
        if (cas.isEmpty()) {
            throw new IOException("this system has no CA certificates; set " + caKeys + ", or SSL_CERT_FILE");
        }
        return List.copyOf(cas);
    }

    /** Like Go, it skips a directory or a file that it cannot use. */
    private static List<X509Certificate> inDirectory(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .sorted()
                    .flatMap(SystemCas::inFile)
                    .toList();
        } catch (IOException | UncheckedIOException unusable) {
            return List.of();
        }
    }

    private static Stream<X509Certificate> inFile(Path file) {
        try {
            return PemText.read(file).certificates().stream();
        } catch (IllegalArgumentException | UncheckedIOException unusable) {
            return Stream.empty();
        }
    }

    private static List<X509Certificate> ofJava() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return Stream.of(factory.getTrustManagers())
                .flatMap(manager -> Stream.of(((X509TrustManager) manager).getAcceptedIssuers()))
                .toList();
    }
}
