package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The fields of a certificate before it is signed. Nothing checks them, so they may be wrong in any way. */
final class CertificateDraft {
    static final Provider PROVIDER = new BouncyCastleProvider();

    final Map<ASN1ObjectIdentifier, Extension> extensions = new LinkedHashMap<>();
    X500Name subject;
    KeyPair keys = keys("EC", 256);
    CertificateDraft issuer = this;
    long serial = 1;
    String hash = "SHA256";
    boolean hasVersion3 = true;

    /** The validity begins and ends this many days from now. */
    int firstDay = -2;

    int lastDay = 2;

    CertificateDraft(String commonName) {
        subject = new X500Name("CN=" + commonName);
    }

    static KeyPair keys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static KeyPair mlDsaKeys() {
        try {
            return KeyPairGenerator.getInstance("ML-DSA-44", PROVIDER).generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a draft of another certificate with the same name, key, issuer and extensions. */
    CertificateDraft renewal() {
        CertificateDraft copy = new CertificateDraft("copy");
        copy.subject = subject;
        copy.keys = keys;
        copy.issuer = issuer.equals(this) ? copy : issuer;
        copy.serial = serial + 1;
        copy.extensions.putAll(extensions);
        return copy;
    }

    void put(ASN1ObjectIdentifier oid, boolean critical, ASN1Encodable value) {
        try {
            extensions.put(oid, Extension.create(oid, critical, value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void expire() {
        firstDay = -2;
        lastDay = -1;
    }

    void postdate() {
        firstDay = 1;
        lastDay = 2;
    }

    /** Returns the certificate in DER. */
    ByteString sign() {
        PrivateKey key = issuer.keys.getPrivate();
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> hash + "withECDSA";
            case "RSA" -> hash + "withRSA";
            case "ML-DSA-44" -> "ML-DSA-44";
            default -> "Ed25519";
        };
        try {
            ContentSigner signer =
                    new JcaContentSignerBuilder(algorithm).setProvider(PROVIDER).build(key);
            List<ASN1Encodable> fields = new ArrayList<>(List.of(
                    new ASN1Integer(BigInteger.valueOf(serial)),
                    signer.getAlgorithmIdentifier(),
                    issuer.subject,
                    sequence(day(firstDay), day(lastDay)),
                    subject,
                    SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded())));
            if (hasVersion3) {
                fields.add(0, new DERTaggedObject(0, new ASN1Integer(2)));
                fields.add(new DERTaggedObject(3, sequence(extensions.values().toArray(ASN1Encodable[]::new))));
            }
            DERSequence signed = sequence(fields.toArray(ASN1Encodable[]::new));
            try (OutputStream out = signer.getOutputStream()) {
                out.write(signed.getEncoded());
            }
            return ByteString.copyFrom(
                    sequence(signed, signer.getAlgorithmIdentifier(), new DERBitString(signer.getSignature()))
                            .getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Time day(int fromNow) {
        return new Time(Date.from(Instant.now().plus(Duration.ofDays(fromNow))));
    }

    static DERSequence sequence(ASN1Encodable... elements) {
        return new DERSequence(elements);
    }
}
