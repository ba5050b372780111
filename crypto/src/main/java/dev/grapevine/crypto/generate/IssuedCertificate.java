package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.bouncycastle.cert.X509CertificateHolder;

/** A certificate with its private key. */
public final class IssuedCertificate {
    private final X509CertificateHolder holder;
    private final GeneratedKey key;

    IssuedCertificate(X509CertificateHolder holder, GeneratedKey key) {
        this.holder = holder;
        this.key = key;
    }

    public X509Certificate certificate() {
        return new PemText("a certificate of ours", pem()).certificates().get(0);
    }

    public PrivateKey privateKey() {
        return key.privateKey();
    }

    /** The certificate in canonical PEM. */
    public ByteString pem() {
        return pem(holder);
    }

    static ByteString pem(X509CertificateHolder holder) {
        try {
            return Pem.encode("CERTIFICATE", ByteString.copyFrom(holder.getEncoded()));
        } catch (IOException e) {
            throw new UncheckedIOException("encoding to memory cannot fail", e);
        }
    }

    /** The private key: PKCS#8 in PEM. */
    public ByteString keyPem() {
        return key.pem();
    }

    /** The member of {@code msp} that this certificate makes. */
    public Verdict<X509SigningIdentity> signingIdentity(Msp msp, SignatureProvider provider) {
        return X509SigningIdentity.of(msp, pem(), privateKey(), provider);
    }

    X509CertificateHolder holder() {
        return holder;
    }

    GeneratedKey key() {
        return key;
    }
}
