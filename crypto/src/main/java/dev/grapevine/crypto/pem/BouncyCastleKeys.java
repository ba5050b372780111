package dev.grapevine.crypto.pem;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PublicKeyFactory;

/** Keys that Java alone does not read or match. Apart from {@link PemKey}, since loading Bouncy Castle takes longer than a short command. */
final class BouncyCastleKeys {
    private BouncyCastleKeys() {}

    /** The plain PKCS#8 form of what Java does not read. */
    static Optional<byte[]> plain(ByteString der) {
        try {
            return Optional.of(info(ASN1Sequence.getInstance(der.toByteArray())).getEncoded());
        } catch (IOException | RuntimeException notAKey) {
            return Optional.empty();
        }
    }

    private static PrivateKeyInfo info(ASN1Sequence fields) throws IOException {
        ASN1Encodable second = fields.getObjectAt(1);
        if (second instanceof ASN1Integer) {
            return new PrivateKeyInfo(
                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                    RSAPrivateKey.getInstance(fields));
        }
        if (second instanceof ASN1OctetString) {
            ECPrivateKey sec1 = ECPrivateKey.getInstance(fields);
            return new PrivateKeyInfo(
                    new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, sec1.getParametersObject()), sec1);
        }
        PrivateKeyInfo pkcs8 = PrivateKeyInfo.getInstance(fields);
        // Without attributes and public key, which older Java does not read.
        return new PrivateKeyInfo(pkcs8.getPrivateKeyAlgorithm(), pkcs8.parsePrivateKey());
    }

    /** Whether one is computed from the other. */
    static boolean isPair(PrivateKey key, PublicKey publicKey) {
        try {
            AsymmetricKeyParameter own = PrivateKeyFactory.createKey(key.getEncoded());
            AsymmetricKeyParameter other = PublicKeyFactory.createKey(publicKey.getEncoded());
            if (own instanceof ECPrivateKeyParameters secret && other instanceof ECPublicKeyParameters point) {
                return secret.getParameters().equals(point.getParameters())
                        && secret.getParameters().getG().multiply(secret.getD()).equals(point.getQ());
            }
            return own instanceof Ed25519PrivateKeyParameters secret
                    && other instanceof Ed25519PublicKeyParameters point
                    && Arrays.equals(secret.generatePublicKey().getEncoded(), point.getEncoded());
        } catch (IOException | RuntimeException ofAnotherKind) {
            return false;
        }
    }
}
