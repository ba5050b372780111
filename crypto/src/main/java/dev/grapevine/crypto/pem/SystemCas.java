package dev.grapevine.crypto.pem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private SystemCas() {}

    /** Returns the CAs. If there are none, the error names {@code caKeys} as the settings that can supply one. */
    public static List<X509Certificate> of(Map<String, String> environment, String caKeys)
            throws IOException, GeneralSecurityException {
        String named = environment.getOrDefault("SSL_CERT_FILE", "");
        Optional<Path> bundle = named.isEmpty()
                ? BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst()
                : Optional.of(Path.of(named));
        List<X509Certificate> cas =
                bundle.isPresent() ? PemText.read(bundle.get()).certificates() : ofJava();
        if (cas.isEmpty()) {
            throw new IOException("this system has no CA certificates; set " + caKeys + ", or SSL_CERT_FILE");
        }
        return cas;
    }

    private static List<X509Certificate> ofJava() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return Stream.of(factory.getTrustManagers())
                .flatMap(manager -> Stream.of(((X509TrustManager) manager).getAcceptedIssuers()))
                .toList();
    }
}
