package dev.grapevine.crypto.msp;

import dev.grapevine.crypto.sign.BouncyCastle;
import dev.grapevine.proto.RefusedException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;

/** Which public keys an MSP can do something with. */
final class PublicKeys {
    private static final Set<ASN1ObjectIdentifier> CURVES = Set.of(
            SECObjectIdentifiers.secp224r1,
            SECObjectIdentifiers.secp256r1,
            SECObjectIdentifiers.secp384r1,
            SECObjectIdentifiers.secp521r1);

    private static final Map<ASN1ObjectIdentifier, String> FAMILIES = Map.of(
            X9ObjectIdentifiers.id_ecPublicKey, "EC",
            PKCSObjectIdentifiers.rsaEncryption, "RSA",
            EdECObjectIdentifiers.id_Ed25519, "Ed25519");

    private PublicKeys() {}

    /**
     * The key that a certificate holds; null if it is of an algorithm that we do not know.
     *
     * @throws GeneralSecurityException if it is malformed
     */
    static @Nullable PublicKey in(SubjectPublicKeyInfo info) throws GeneralSecurityException {
        String family = FAMILIES.get(info.getAlgorithm().getAlgorithm());
        return family == null
                ? null
                : KeyFactory.getInstance(family, BouncyCastle.PROVIDER)
                        .generatePublic(new X509EncodedKeySpec(Der.encode(info).toByteArray()));
    }

    /** @throws RefusedException if the key lies on a curve that is not one of the four of NIST, or is not named */
    static void demandKnownCurve(Certificate certificate) throws RefusedException {
        AlgorithmIdentifier algorithm = certificate.getSubjectPublicKeyInfo().getAlgorithm();
        if (algorithm.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)
                && !(algorithm.getParameters() instanceof ASN1ObjectIdentifier curve && CURVES.contains(curve))) {
            throw new RefusedException(
                    "unsupported-key", certificate.getSubject() + " has a key on a curve that is not a NIST curve");
        }
    }

    /** Elliptic curves and RSA import under every version, Ed25519 from 3.0 on. */
    static void demandImportable(PublicKey key, MspVersion version) throws RefusedException {
        boolean known = key instanceof ECPublicKey
                || key instanceof RSAPublicKey
                || (isEd25519(key) && version.includes(MspVersion.V3_0));
        if (!known) {
            throw new RefusedException("unsupported-key", "a key of type " + key.getAlgorithm() + " under " + version);
        }
    }

    /** From 3.0 on, members have keys that can sign: RSA is for authorities only. */
    static void demandSigning(PublicKey key, MspVersion version) throws RefusedException {
        if (version.includes(MspVersion.V3_0) && !(key instanceof ECPublicKey) && !isEd25519(key)) {
            throw new RefusedException("unsupported-key", "members cannot have keys of type " + key.getAlgorithm());
        }
    }

    private static boolean isEd25519(PublicKey key) {
        return key.getAlgorithm().equals("Ed25519") || key.getAlgorithm().equals("EdDSA");
    }
}
