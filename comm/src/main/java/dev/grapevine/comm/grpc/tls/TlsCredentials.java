package dev.grapevine.comm.grpc.tls;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.pem.PemFault;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.TlsPath;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.Certificate;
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
     * Credentials from a Fabric TLS folder's {@code server.crt} and {@code server.key}, or from the directories of a {@link TlsPath}.
     *
     * @throws UncheckedIOException if a file cannot be read
     * @throws IllegalArgumentException if they are not a certificate and its key, saying which file is wrong and how
     */
    public static TlsCredentials ofFiles(Path certificates, Path key) {
        return of(new TlsPath(certificates).chain(), certificates.toString(), new TlsPath(key).text());
    }

    /**
     * Credentials from the text of such files.
     *
     * @param certificates PEM, the leaf first
     * @param key PEM, PKCS#8, SEC 1 or PKCS#1, not encrypted
     * @throws IllegalArgumentException if they are not a certificate and its key, saying how
     */
    public static TlsCredentials ofPem(ByteString certificates, ByteString key) {
        PemText chain = new PemText("the certificate's text", certificates);
        return of(chain.certificates(), chain.name(), new PemText("the key's text", key));
    }

    private static TlsCredentials of(List<X509Certificate> chain, String source, PemText keys) {
        X509Certificate leaf = chain.get(0);
        if (leaf.getPublicKey().getAlgorithm().startsWith("ML-DSA")) {
            throw new IllegalArgumentException(
                    leaf.getSubjectX500Principal() + " in " + source + " has " + ChainBuilder.ML_DSA_IN_TLS);
        }
        PemKey key = keys.keyOf(leaf.getPublicKey()).orElseThrow(() -> mismatch(chain, source, keys));
        if (TlsKeyKind.of(leaf.getPublicKey()) == TlsKeyKind.UNKNOWN) {
            throw new IllegalArgumentException("the key of " + leaf.getSubjectX500Principal() + " in " + source
                    + " has a type that TLS peers refuse; use ECDSA on P-256, P-384 or P-521, Ed25519 or RSA");
        }
        return new TlsCredentials(chain, key.key());
    }

    private static IllegalArgumentException mismatch(List<X509Certificate> chain, String source, PemText keys) {
        if (keys.privateKeys().isEmpty()) {
            return new IllegalArgumentException(keys.name() + " " + new PemFault(keys.text()).noPrivateKey());
        }
        return new IllegalArgumentException(chain.stream()
                .filter(certificate -> keys.keyOf(certificate.getPublicKey()).isPresent())
                .findFirst()
                .map(owner -> source + " has its certificates in the wrong order: the one that matches the key, "
                        + owner.getSubjectX500Principal() + ", must be first")
                .orElseGet(() -> "the private key in " + keys.name() + " does not match "
                        + chain.get(0).getSubjectX500Principal() + ", the first certificate in " + source));
    }

    /** Says why clients in Java and Node.js refuse the certificate's key usage, if they do. Go and Grapevine ignore that extension. */
    public Optional<String> keyUsageFault() {
        X509Certificate leaf = chain.get(0);
        return TlsKeyKind.maySign(leaf)
                ? Optional.empty()
                : Optional.of("the TLS certificate " + leaf.getSubjectX500Principal()
                        + " lacks the key usage digitalSignature");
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
        return Sha256.of(Certificates.der(certificate));
    }
}
