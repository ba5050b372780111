package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BIT_STRING;
import static dev.grapevine.crypto.sign.DerCursor.OBJECT_IDENTIFIER;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Asn1Reader.AlgorithmId;
import dev.grapevine.crypto.sign.BouncyCastle;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.crypto.sign.Ed25519Verifier;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.Map;

/** The public key in a certificate. Go's parser decides which keys are well-formed; Java's key factories are stricter in some points and laxer in others. */
sealed interface CertifiedKey {
    /** A point on one of the four NIST curves. */
    record Ecdsa(ECPublicKey key) implements CertifiedKey {
        /** The size of an uncompressed point on each curve. Bouncy Castle would also unwrap a shorter one from an octet string. */
        private static final Map<String, Integer> POINT_BYTES =
                Map.of("1.3.132.0.33", 57, "1.2.840.10045.3.1.7", 65, "1.3.132.0.34", 97, "1.3.132.0.35", 133);

        private static final ByteString ALGORITHM = ByteString.fromHex("06072a8648ce3d0201");

        private static Ecdsa of(ByteString curve, ByteString point, DistinguishedName subject) throws RefusedException {
            DerCursor name = new DerCursor(curve);
            Integer size = name.isAt(OBJECT_IDENTIFIER) ? POINT_BYTES.get(name.dottedIdentifier()) : null;
            if (size == null) {
                throw new RefusedException(
                        "unsupported-key", subject + " has a key on a curve that is not a NIST curve");
            }
            demand(point.size() == size && point.byteAt(0) == 4, "its key is compressed or malformed");
            ByteString algorithm = DerCursor.value(SEQUENCE, ALGORITHM.concat(curve));
            ByteString bits =
                    DerCursor.value(BIT_STRING, ByteString.copyFrom(new byte[1]).concat(point));
            return new Ecdsa((ECPublicKey) javaKey("EC", DerCursor.value(SEQUENCE, algorithm.concat(bits))));
        }

        BigInteger order() {
            return key.getParams().getOrder();
        }
    }

    /** Any 32 bytes. Whether they are a point shows when a signature is verified. */
    record Ed25519(ByteString point) implements CertifiedKey {}

    /** Any two positive numbers. Whether they are fit for use shows when a signature is verified. */
    record Rsa(BigInteger modulus, long exponent) implements CertifiedKey {}

    /** Any bytes of the right length. */
    record MlDsa(MlDsaLevel level, ByteString bytes) implements CertifiedKey {
        boolean hasSigned(ByteString signature, ByteString message) {
            return level.verifies(bytes, signature, message);
        }
    }

    /** A key with which Fabric verifies nothing. */
    record Other(String algorithm) implements CertifiedKey {}

    /** Reads a SubjectPublicKeyInfo. */
    static CertifiedKey of(ByteString info, DistinguishedName subject) throws RefusedException {
        DerCursor in = new DerCursor(info).enter(SEQUENCE);
        AlgorithmId algorithm = AlgorithmId.of(in.content(SEQUENCE));
        ByteString parameters = algorithm.parameters();
        ByteString key = in.bits();
        return switch (algorithm.oid()) {
            case "1.2.840.10045.2.1" -> Ecdsa.of(parameters, key, subject);
            case "1.2.840.113549.1.1.1" -> rsa(parameters, key);
            case "1.3.101.112" -> ed25519(parameters, key);
            case "1.2.840.10040.4.1" -> dsa(parameters, key);
            default ->
                MlDsaLevel.of(algorithm.oid())
                        .filter(level -> parameters.isEmpty() && key.size() == level.keyBytes())
                        .<CertifiedKey>map(level -> new MlDsa(level, key))
                        .orElseGet(() -> new Other(algorithm.oid()));
        };
    }

    private static Ed25519 ed25519(ByteString parameters, ByteString key) throws RefusedException {
        demand(parameters.isEmpty() && key.size() == Ed25519Verifier.KEY_BYTES, "its Ed25519 key is malformed");
        return new Ed25519(key);
    }

    private static Rsa rsa(ByteString parameters, ByteString key) throws RefusedException {
        DerCursor numbers = new DerCursor(key).enter(SEQUENCE);
        Rsa rsa = new Rsa(numbers.bigInteger(), numbers.smallInteger());
        demand(
                parameters.equals(AlgorithmId.NULL) && rsa.modulus.signum() > 0 && rsa.exponent > 0,
                "its RSA key is malformed");
        return rsa;
    }

    private static Other dsa(ByteString parameters, ByteString key) throws RefusedException {
        DerCursor group = new DerCursor(parameters).enter(SEQUENCE);
        for (DerCursor number : List.of(new DerCursor(key), group, group, group)) {
            demand(number.bigInteger().signum() > 0, "its DSA key is malformed");
        }
        return new Other("DSA");
    }

    /** Makes a Java key of an encoded SubjectPublicKeyInfo. For ECDSA, that checks that the point is on its curve. */
    static PublicKey javaKey(String family, ByteString info) throws RefusedException {
        try {
            return KeyFactory.getInstance(family, BouncyCastle.PROVIDER)
                    .generatePublic(new X509EncodedKeySpec(info.toByteArray()));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new RefusedException(
                    "malformed-certificate", "its " + family + " key is malformed: " + e.getMessage());
        }
    }
}
