package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.proto.Sha256;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A TLS certificate of ours with its key.
 *
 * @param chain the leaf first
 */
public record TlsCredentials(List<X509Certificate> chain, PrivateKey key) {
    /** @throws IllegalArgumentException if the chain is empty */
    public TlsCredentials {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("TLS credentials need at least the leaf certificate");
        }
    }

    /**
     * Credentials from a Fabric TLS folder's {@code server.crt} and {@code server.key}.
     *
     * @throws UncheckedIOException if a file cannot be read
     * @throws IllegalArgumentException if they are not a certificate and its key, saying which file is wrong and how
     */
    public static TlsCredentials ofFiles(Path certificates, Path key) {
        return of(PemText.read(certificates), PemText.read(key));
    }

    /**
     * Credentials from the text of such files.
     *
     * @param certificates PEM, the leaf first
     * @param key PEM, PKCS#8, SEC 1 or PKCS#1, not encrypted
     * @throws IllegalArgumentException if they are not a certificate and its key, saying how
     */
    public static TlsCredentials ofPem(ByteString certificates, ByteString key) {
        return of(new PemText("the certificate's text", certificates), new PemText("the key's text", key));
    }

    private static TlsCredentials of(PemText certificates, PemText keyText) {
        List<X509Certificate> chain = certificates.certificates();
        PemKey key = keyText.privateKey();
        X509Certificate leaf = chain.get(0);
        Optional<X509Certificate> owner = chain.stream()
                .filter(certificate -> key.belongsTo(certificate.getPublicKey()))
                .findFirst();
        if (owner.isEmpty()) {
            throw new IllegalArgumentException("the private key in " + keyText.name() + " does not match "
                    + leaf.getSubjectX500Principal() + ", the first certificate in " + certificates.name());
        }
        if (!owner.get().equals(leaf)) {
            throw new IllegalArgumentException(
                    certificates.name() + " has its certificates in the wrong order: the one that matches the key, "
                            + owner.get().getSubjectX500Principal() + ", must be first");
        }
        if (TlsKeyKind.of(leaf.getPublicKey()) == TlsKeyKind.UNKNOWN) {
            throw new IllegalArgumentException(
                    "the key of " + leaf.getSubjectX500Principal() + " in " + certificates.name()
                            + " has a type that TLS peers refuse; use ECDSA on P-256, P-384 or P-521, Ed25519 or RSA");
        }
        return new TlsCredentials(chain, key.key());
    }

    /** Presents this certificate to any peer that asks for one, whichever authorities the peer names. */
    public X509ExtendedKeyManager keyManager() {
        return new SingleKeyManager(this);
    }

    /** SHA-256 of the DER of the leaf, by which handshakes name this certificate. */
    public ByteString hash() {
        return hash(chain.get(0));
    }

    public static ByteString hash(Certificate certificate) {
        try {
            return Sha256.of(ByteString.copyFrom(certificate.getEncoded()));
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate always has its DER", e);
        }
    }
}
