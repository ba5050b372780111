package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPublicKeySpec;
import java.util.Random;
import org.bouncycastle.jcajce.provider.asymmetric.util.EC5Util;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/** A key on the curve P-256, with which a test constructs signatures from their scalars and asks the provider alone about them. */
record CurveKey(ECPoint point, ECPublicKey key, EcdsaVerifier verifier) {
    static final BigInteger ORDER = TableCheck.CURVE.getN();

    record Signed(EcdsaSignature signature, ByteString digest) {
        /** Returns the signature whose verification multiplies the generator by u1 and the key by u2, and compares the result with r. */
        static Signed of(BigInteger u1, BigInteger u2, BigInteger r) {
            BigInteger s = r.multiply(BigIntegers.modOddInverseVar(ORDER, u2)).mod(ORDER);
            return new Signed(new EcdsaSignature(r, s), bytes(u1.multiply(s).mod(ORDER)));
        }

        TableCheck.Claim by(Multiples key) {
            return new TableCheck.Claim(key, signature, digest);
        }
    }

    static CurveKey of(ECPoint point) {
        try {
            ECPublicKey key = (ECPublicKey) KeyFactory.getInstance("EC")
                    .generatePublic(
                            new ECPublicKeySpec(EC5Util.convertPoint(point), EC5Util.convertToSpec(TableCheck.CURVE)));
            return new CurveKey(
                    point, key, (EcdsaVerifier) SignatureProvider.fastest().verifier(key, HashFamily.SHA2));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static CurveKey of(BigInteger secret) {
        return of(timesGenerator(secret));
    }

    static ECPoint timesGenerator(BigInteger scalar) {
        return new FixedPointCombMultiplier()
                .multiply(TableCheck.CURVE.getG(), scalar.mod(ORDER))
                .normalize();
    }

    static BigInteger scalar(Random random) {
        return new BigInteger(320, random).mod(ORDER.subtract(BigInteger.ONE)).add(BigInteger.ONE);
    }

    static ByteString bytes(BigInteger number) {
        return ByteString.copyFrom(BigIntegers.asUnsignedByteArray(32, number));
    }

    /** Returns a valid signature with these scalars. If the sum is the point at infinity, there is none, and the result is invalid. */
    Signed signed(BigInteger u1, BigInteger u2) {
        ECPoint sum = timesGenerator(u1).add(point.multiply(u2)).normalize();
        return Signed.of(
                u1,
                u2,
                sum.isInfinity() ? BigInteger.ONE : sum.getAffineXCoord().toBigInteger());
    }

    boolean providerAccepts(Signed signed) {
        return verifier.verification().isGood(verifier.key(), signed.signature().toDer(), signed.digest());
    }
}
