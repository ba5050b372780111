package dev.grapevine.crypto.generate;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadSigner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/** An ECDSA key on P-256. */
final class GeneratedKey {
    private static final X9ECParameters P256 = CustomNamedCurves.getByOID(SECObjectIdentifiers.secp256r1);
    private static final AlgorithmIdentifier ALGORITHM =
            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, SECObjectIdentifiers.secp256r1);
    private static final int BITS = 256;

    private final byte[] point;
    private final PrivateKeyInfo info;
    private final Supplier<PayloadSigner> signer =
            Suppliers.memoize(() -> SignatureProvider.bouncyCastle().signer(privateKey(), HashFamily.SHA2))::get;

    private GeneratedKey(BigInteger secret) {
        point = new FixedPointCombMultiplier().multiply(P256.getG(), secret).getEncoded(false);
        try {
            info = new PrivateKeyInfo(ALGORITHM, new ECPrivateKey(BITS, secret, new DERBitString(point), null));
        } catch (IOException e) {
            throw new UncheckedIOException("encoding to memory cannot fail", e);
        }
    }

    /** A key as secret as the generator is unpredictable. */
    static GeneratedKey from(RandomGenerator random) {
        byte[] bytes = new byte[BITS / Byte.SIZE];
        BigInteger secret;
        do {
            random.nextBytes(bytes);
            secret = new BigInteger(1, bytes);
        } while (secret.signum() == 0 || secret.compareTo(P256.getN()) >= 0);
        return new GeneratedKey(secret);
    }

    /**
     * A key that was generated and written before.
     *
     * @throws IllegalArgumentException if the file holds no key of this kind
     */
    static GeneratedKey read(ByteString pem) {
        try {
            PrivateKeyInfo info = PrivateKeyInfo.getInstance(Pem.first(pem)
                    .orElseThrow(() -> new IllegalArgumentException("there is no PEM block"))
                    .content()
                    .toByteArray());
            if (!ALGORITHM.equals(info.getPrivateKeyAlgorithm())) {
                throw new IllegalArgumentException("the key is not for ECDSA on P-256");
            }
            return new GeneratedKey(
                    ECPrivateKey.getInstance(info.parsePrivateKey()).getKey());
        } catch (IOException e) {
            throw new IllegalArgumentException("the key is malformed: " + e.getMessage(), e);
        }
    }

    PrivateKey privateKey() {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("we have just made this key", e);
        }
    }

    /** Signs without randomness. An authority's key is decoded once for all its certificates. */
    PayloadSigner signer() {
        return signer.get();
    }

    SubjectPublicKeyInfo publicKeyInfo() {
        return new SubjectPublicKeyInfo(ALGORITHM, point);
    }

    /** SHA-256 of the uncompressed point, by which Fabric finds keys. */
    ByteString identifier() {
        return Sha256.of(ByteString.copyFrom(point));
    }

    /** PKCS#8 in PEM. */
    ByteString pem() {
        try {
            return Pem.encode("PRIVATE KEY", ByteString.copyFrom(info.getEncoded(ASN1Encoding.DER)));
        } catch (IOException e) {
            throw new UncheckedIOException("encoding to memory cannot fail", e);
        }
    }
}
