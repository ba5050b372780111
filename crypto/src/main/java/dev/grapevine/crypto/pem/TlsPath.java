package dev.grapevine.crypto.pem;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what a TLS setting names: a PEM file, or the directory {@code signcerts}, {@code keystore} or {@code tlscacerts} of Fabric CA's
 * client. Its methods throw {@link UncheckedIOException} if a file cannot be read.
 */
public record TlsPath(Path path) {
    static final String CERTIFICATES = "signcerts";
    static final String KEYS = "keystore";
    static final String ROOTS = "tlscacerts";
    private static final String INTERMEDIATES = "tlsintermediatecerts";

    /** Whether the path is one of the three directories. */
    public boolean isEnrolled() {
        try {
            return Stream.of(CERTIFICATES, KEYS, ROOTS).anyMatch(path::endsWith) && FileLookup.isDirectory(path);
        } catch (IOException e) {
            throw new UncheckedIOException(Printable.reason(e), e);
        }
    }

    /** Returns the text of the file, or of all files in the directory. */
    public PemText text() {
        return isEnrolled() ? new PemPath(path).joined() : PemText.read(path);
    }

    /**
     * Returns a certificate and its issuers. Fabric CA writes only the leaf to {@code signcerts}, so the intermediate CAs beside that
     * directory complete the chain.
     *
     * @throws IllegalArgumentException if there is no certificate, or one cannot be parsed
     */
    public List<X509Certificate> chain() {
        List<X509Certificate> chain = new ArrayList<>(text().certificates());
        List<X509Certificate> unused = new ArrayList<>();
        intermediateFiles().forEach(file -> unused.addAll(PemText.read(file).certificates()));
        while (true) {
            unused.removeAll(chain);
            Optional<X509Certificate> issuer = unused.stream()
                    .filter(ca -> hasIssued(ca, chain.get(chain.size() - 1)))
                    .max(Comparator.comparing(X509Certificate::getNotAfter));
            if (issuer.isEmpty()) {
                return List.copyOf(chain);
            }
            chain.add(issuer.get());
        }
    }

    /** Returns the CAs to trust. The directory {@code tlscacerts} includes the intermediate CAs beside it. */
    public PemText authorities() {
        return isEnrolled() ? withIntermediates() : text();
    }

    /** Returns the CAs at this path, and the intermediate CAs beside it. */
    public PemText withIntermediates() {
        PemText intermediates = new PemPath(path.resolveSibling(INTERMEDIATES)).joined();
        return new PemText(path.toString(), new PemPath(path).joined().text().concat(intermediates.text()));
    }

    /** Returns every file whose change can alter what this path yields. */
    public List<Path> files() {
        List<Path> files = new ArrayList<>(isEnrolled() ? new PemPath(path).list() : List.of(path));
        files.addAll(intermediateFiles());
        return files;
    }

    private List<Path> intermediateFiles() {
        Path parent = path.getParent();
        if (parent != null && parent.endsWith(CERTIFICATES)) {
            return new PemPath(parent.resolveSibling(INTERMEDIATES)).list();
        }
        return isEnrolled() ? new PemPath(path.resolveSibling(INTERMEDIATES)).list() : List.of();
    }

    /** Whether a certificate names a CA as its issuer, and has that CA's signature. */
    public static boolean hasIssued(X509Certificate ca, X509Certificate certificate) {
        if (!ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
