package dev.grapevine.crypto.pem;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * PEM that somebody wrote, with certificates or a private key in it.
 *
 * @param name what complaints call it: the path of its file
 */
public record PemText(String name, ByteString text) {
    private static final String CERTIFICATE = "CERTIFICATE";

    /**
     * The text of a file.
     *
     * @throws UncheckedIOException if it cannot be read
     */
    public static PemText read(Path file) {
        try {
            return new PemText(file.toString(), ByteString.copyFrom(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + Printable.reason(e, file), e);
        }
    }

    /**
     * The certificates, in their order; text and blocks of other kinds between them are skipped.
     *
     * @throws IllegalArgumentException if there is none, or one cannot be read, saying why
     */
    public List<X509Certificate> certificates() {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Pem block : Pem.all(text)) {
            // Fabric's own tools leave the type out at times.
            if (block.type().equals(CERTIFICATE) || block.type().isEmpty()) {
                certificates.add(certificate(block, certificates.size() + 1));
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException(name + " " + new PemFault(text).noCertificate());
        }
        return List.copyOf(certificates);
    }

    private X509Certificate certificate(Pem block, int place) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(block.content().newInput());
        } catch (CertificateException e) {
            throw new IllegalArgumentException(
                    "certificate " + place + " in " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the private keys that can be used, in their order. */
    public List<PemKey> privateKeys() {
        return Pem.all(text).stream()
                .flatMap(block -> PemKey.of(block).stream())
                .toList();
    }

    /** Finds the private key of a public key. A keystore of Fabric CA's client also has the keys of earlier enrollments. */
    public Optional<PemKey> keyOf(PublicKey wanted) {
        return privateKeys().stream().filter(key -> key.belongsTo(wanted)).findFirst();
    }
}
