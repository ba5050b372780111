package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.cache.PerThread;
import java.math.BigInteger;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECParameterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;

/** The ECDSA equation on the curve P-256, evaluated with tables of multiples. It can show that a signature is valid, but never that one is invalid. */
final class TableCheck {
    static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256r1");
    static final Multiples GENERATOR = new Multiples(CURVE.getG(), KeyTables.GENERATOR_WIDTH);

    private static final BigInteger ORDER = CURVE.getN();
    private static final PerThread<List<PointSum>> SUMS = new PerThread<>(ArrayList::new);

    /** A claim says that the key with this table has made a signature of a digest. */
    record Claim(Multiples key, EcdsaSignature signature, ByteString digest) {}

    private TableCheck() {}

    /** Says whether a key is on the curve P-256, with its usual generator. */
    static boolean supports(ECPublicKey key) {
        ECParameterSpec parameters = key.getParams();
        return parameters.getOrder().equals(ORDER)
                && parameters.getCurve().getB().equals(CURVE.getCurve().getB().toBigInteger())
                && point(parameters.getGenerator()).equals(CURVE.getG())
                && point(key.getW()).isValid();
    }

    static ECPoint point(java.security.spec.ECPoint point) {
        return CURVE.getCurve().createPoint(point.getAffineX(), point.getAffineY());
    }

    /**
     * Says for each claim whether the tables prove it. They fail to prove a valid signature if an addition is exceptional, or if the x coordinate of
     * the result is not below the group's order.
     */
    static boolean[] prove(Multiples generator, List<Claim> claims) {
        List<PointSum> reused = SUMS.get();
        while (reused.size() < claims.size()) {
            reused.add(new PointSum());
        }
        List<PointSum> sums = reused.subList(0, claims.size());
        BigInteger[] inverses = inversesOfS(claims);
        for (int index = 0; index < claims.size(); index++) {
            collectTerms(generator, claims.get(index), inverses[index], sums.get(index));
        }
        PointSum.evaluate(sums);
        boolean[] proven = new boolean[claims.size()];
        for (int index = 0; index < proven.length; index++) {
            BigInteger r = claims.get(index).signature().r();
            proven[index] = isScalar(r) && sums.get(index).hasX(r);
        }
        return proven;
    }

    /** All claims share one inversion (Montgomery's trick). An s that is out of range counts as 1, so that it cannot spoil the others. */
    private static BigInteger[] inversesOfS(List<Claim> claims) {
        BigInteger[] inverses = new BigInteger[claims.size()];
        BigInteger product = BigInteger.ONE;
        for (int index = 0; index < inverses.length; index++) {
            inverses[index] = product;
            product = times(product, invertibleS(claims.get(index)));
        }
        BigInteger inverse = BigIntegers.modOddInverseVar(ORDER, product);
        for (int index = inverses.length - 1; index >= 0; index--) {
            inverses[index] = times(inverses[index], inverse);
            inverse = times(inverse, invertibleS(claims.get(index)));
        }
        return inverses;
    }

    private static BigInteger invertibleS(Claim claim) {
        BigInteger s = claim.signature().s();
        return isScalar(s) ? s : BigInteger.ONE;
    }

    /** A claim whose numbers are out of range gets no terms, and so no result. */
    private static void collectTerms(Multiples generator, Claim claim, BigInteger inverseOfS, PointSum sum) {
        sum.clear();
        BigInteger r = claim.signature().r();
        if (isScalar(r) && isScalar(claim.signature().s()) && claim.digest().size() == Sha256.LENGTH) {
            generator.addTo(sum, times(new BigInteger(1, claim.digest().toByteArray()), inverseOfS));
            claim.key().addTo(sum, times(r, inverseOfS));
        }
    }

    private static BigInteger times(BigInteger first, BigInteger second) {
        return first.multiply(second).mod(ORDER);
    }

    private static boolean isScalar(BigInteger number) {
        return number.signum() > 0 && number.compareTo(ORDER) < 0;
    }

    /** The self-test signs with Bouncy Castle's points. Small tables must prove that signature, and none of its altered forms. */
    static boolean passesSelfTest() {
        ByteString digest = Sha256.of(ByteString.copyFromUtf8("grapevine"));
        BigInteger message = new BigInteger(1, digest.toByteArray());
        BigInteger secret = message.pow(2).mod(ORDER);
        BigInteger nonce = message.pow(3).mod(ORDER);
        BigInteger r =
                CURVE.getG().multiply(nonce).normalize().getAffineXCoord().toBigInteger();
        BigInteger s = message.add(r.multiply(secret))
                .multiply(nonce.modInverse(ORDER))
                .mod(ORDER);
        Multiples generator = complete(CURVE.getG(), 3);
        Multiples key = complete(CURVE.getG().multiply(secret), 3);
        boolean[] proven = prove(
                generator,
                List.of(
                        new Claim(key, new EcdsaSignature(r, s), Sha256.of(digest)),
                        new Claim(key, new EcdsaSignature(r.flipBit(0), s), digest),
                        new Claim(key, new EcdsaSignature(r, s), digest),
                        new Claim(key, new EcdsaSignature(r, s.flipBit(0)), digest),
                        new Claim(generator, new EcdsaSignature(r, s), digest)));
        return Arrays.equals(proven, new boolean[] {false, false, true, false, false});
    }

    static Multiples complete(ECPoint point, int width) {
        Multiples table = new Multiples(point, width);
        while (!table.isComplete()) {
            table.grow();
        }
        return table;
    }
}
