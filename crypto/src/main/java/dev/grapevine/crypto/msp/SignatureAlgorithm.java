package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.INTEGER;
import static dev.grapevine.crypto.sign.DerCursor.OBJECT_IDENTIFIER;
import static dev.grapevine.crypto.sign.DerCursor.OCTET_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Asn1Reader.AlgorithmId;
import dev.grapevine.crypto.sign.BouncyCastle;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.Ed25519Verifier;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.util.Map;
import java.util.Optional;

/** An algorithm with which Go verifies certificates and revocation lists. */
record SignatureAlgorithm(Scheme scheme, Hash hash) {
    static final SignatureAlgorithm ECDSA_WITH_SHA256 = new SignatureAlgorithm(Scheme.ECDSA, Hash.SHA256);

    private static final String PSS = "1.2.840.113549.1.1.10";
    private static final String MGF1 = "1.2.840.113549.1.1.8";
    private static final String ED25519 = "1.3.101.112";
    private static final Map<String, SignatureAlgorithm> WITHOUT_PARAMETERS = Map.of(
            "1.2.840.10045.4.1", new SignatureAlgorithm(Scheme.ECDSA, Hash.SHA1),
            "1.2.840.10045.4.3.2", ECDSA_WITH_SHA256,
            "1.2.840.10045.4.3.3", new SignatureAlgorithm(Scheme.ECDSA, Hash.SHA384),
            "1.2.840.10045.4.3.4", new SignatureAlgorithm(Scheme.ECDSA, Hash.SHA512),
            "1.3.14.3.2.29", new SignatureAlgorithm(Scheme.PKCS1, Hash.SHA1),
            "1.2.840.113549.1.1.5", new SignatureAlgorithm(Scheme.PKCS1, Hash.SHA1),
            "1.2.840.113549.1.1.11", new SignatureAlgorithm(Scheme.PKCS1, Hash.SHA256),
            "1.2.840.113549.1.1.12", new SignatureAlgorithm(Scheme.PKCS1, Hash.SHA384),
            "1.2.840.113549.1.1.13", new SignatureAlgorithm(Scheme.PKCS1, Hash.SHA512));
    private static final Map<String, Hash> PSS_HASHES = Map.of(
            "2.16.840.1.101.3.4.2.1", Hash.SHA256,
            "2.16.840.1.101.3.4.2.2", Hash.SHA384,
            "2.16.840.1.101.3.4.2.3", Hash.SHA512);

    enum Scheme {
        ECDSA,
        PKCS1,
        PSS,
        ED25519,
        ML_DSA_44,
        ML_DSA_65,
        ML_DSA_87
    }

    enum Hash {
        SHA1("SHA-1", 20, "2b0e03021a"),
        SHA256("SHA-256", 32, "608648016503040201"),
        SHA384("SHA-384", 48, "608648016503040202"),
        SHA512("SHA-512", 64, "608648016503040203");

        private final String javaName;
        private final int size;
        private final String oidHex;

        Hash(String javaName, int size, String oidHex) {
            this.javaName = javaName;
            this.size = size;
            this.oidHex = oidHex;
        }

        ByteString of(ByteString message) {
            try {
                return ByteString.copyFrom(MessageDigest.getInstance(javaName).digest(message.toByteArray()));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every Java platform has " + javaName, e);
            }
        }

        ByteString digestInfo(ByteString message) {
            ByteString oid = DerCursor.value(OBJECT_IDENTIFIER, ByteString.fromHex(oidHex));
            ByteString algorithm = DerCursor.value(SEQUENCE, oid.concat(AlgorithmId.NULL));
            return DerCursor.value(SEQUENCE, algorithm.concat(DerCursor.value(OCTET_STRING, of(message))));
        }
    }

    /** Returns nothing if Go verifies no signature of that algorithm. It ignores the parameters of ECDSA and PKCS #1. */
    static Optional<SignatureAlgorithm> of(AlgorithmId id) {
        return switch (id.oid()) {
            case PSS -> Verdict.of(() -> pss(id.parameters())).accepted();
            case ED25519 -> pure(Scheme.ED25519, id);
            case "2.16.840.1.101.3.4.3.17" -> pure(Scheme.ML_DSA_44, id);
            case "2.16.840.1.101.3.4.3.18" -> pure(Scheme.ML_DSA_65, id);
            case "2.16.840.1.101.3.4.3.19" -> pure(Scheme.ML_DSA_87, id);
            default -> Optional.ofNullable(WITHOUT_PARAMETERS.get(id.oid()));
        };
    }

    /** Such a scheme signs the message itself, so the hash is not used. It must have no parameters. */
    private static Optional<SignatureAlgorithm> pure(Scheme scheme, AlgorithmId id) {
        return id.parameters().isEmpty() ? Optional.of(new SignatureAlgorithm(scheme, Hash.SHA512)) : Optional.empty();
    }

    /** The mask must use the message's hash, and the salt must be as long as that hash. */
    private static SignatureAlgorithm pss(ByteString parameters) throws RefusedException {
        Asn1Reader in = new Asn1Reader(parameters).enter(SEQUENCE);
        demand(in.stepsInto(0, SEQUENCE), "the hash is missing");
        AlgorithmId digest = in.algorithm();
        demand(in.stepsInto(1, SEQUENCE), "the mask generation function is missing");
        AlgorithmId mask = in.algorithm();
        AlgorithmId maskDigest = new Asn1Reader(mask.parameters()).algorithm();
        demand(in.stepsInto(2, INTEGER), "the salt length is missing");
        long saltLength = in.value().smallInteger();
        demand(!in.stepsInto(3, INTEGER) || in.value().smallInteger() == 1, "the trailer is unknown");
        demand(mask.oid().equals(MGF1) && maskDigest.oid().equals(digest.oid()), "the mask has another hash");
        demand(digest.hasNoParameters() && maskDigest.hasNoParameters(), "a hash has parameters");
        Hash hash = PSS_HASHES.get(digest.oid());
        if (hash == null || saltLength != hash.size) {
            throw new RefusedException("malformed-certificate", "the hash or the salt length is not supported");
        }
        return new SignatureAlgorithm(Scheme.PSS, hash);
    }

    static boolean isEcdsa(AlgorithmId id) {
        return of(id).filter(algorithm -> algorithm.scheme == Scheme.ECDSA).isPresent();
    }

    /** Unlike a member's ECDSA signature, a CA's may have a high S, but nothing may follow its two numbers. */
    static Optional<ByteString> lowS(CertifiedKey.Ecdsa key, ByteString signature) {
        return EcdsaSignature.parse(signature)
                .filter(parsed -> parsed.toDer().equals(signature) && parsed.s().compareTo(key.order()) < 0)
                .map(parsed -> parsed.withLowS(key.order()).toDer());
    }

    boolean verifies(CertifiedKey key, ByteString signature, ByteString signed) {
        return switch (scheme) {
            case ECDSA ->
                key instanceof CertifiedKey.Ecdsa ecdsa
                        && lowS(ecdsa, signature)
                                .filter(low -> isEcdsaOf(ecdsa, low, hash.of(signed)))
                                .isPresent();
            case PKCS1 -> key instanceof CertifiedKey.Rsa rsa && RsaSignatures.isPkcs1(rsa, hash, signature, signed);
            case PSS -> key instanceof CertifiedKey.Rsa rsa && RsaSignatures.isPss(rsa, hash, signature, signed);
            case ED25519 ->
                key instanceof CertifiedKey.Ed25519 edwards
                        && new Ed25519Verifier(edwards.point()).verify(signature, signed);
            case ML_DSA_44 -> isMlDsaOf(key, MlDsaLevel.ML_DSA_44, signature, signed);
            case ML_DSA_65 -> isMlDsaOf(key, MlDsaLevel.ML_DSA_65, signature, signed);
            case ML_DSA_87 -> isMlDsaOf(key, MlDsaLevel.ML_DSA_87, signature, signed);
        };
    }

    private static boolean isMlDsaOf(CertifiedKey key, MlDsaLevel level, ByteString signature, ByteString signed) {
        return key instanceof CertifiedKey.MlDsa own && own.level() == level && own.hasSigned(signature, signed);
    }

    private static boolean isEcdsaOf(CertifiedKey.Ecdsa key, ByteString signature, ByteString digest) {
        try {
            Signature engine = Signature.getInstance("NONEwithECDSA", BouncyCastle.PROVIDER);
            engine.initVerify(key.key());
            engine.update(digest.toByteArray());
            return engine.verify(signature.toByteArray());
        } catch (GeneralSecurityException numbersOutOfRange) {
            return false;
        }
    }
}
