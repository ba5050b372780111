package dev.grapevine.crypto.sign;

import static dev.grapevine.crypto.sign.CurveKey.ORDER;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.sign.CurveKey.Signed;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bouncycastle.math.ec.ECFieldElement;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the tables with the provider. {@code -Dsignatures.count} sets the number of random signatures, and {@code -Dsignatures.seed} chooses them. */
class TableCheckTest {
    private static final int COUNT = Integer.getInteger("signatures.count", 2_000);
    private static final int SIGNATURES_PER_KEY = 20_000;
    private static final int SIGNATURES_PER_NONCE = 10;
    private static final int WIDTH = KeyTables.KEY_WIDTH;
    /** Tables of this width are quick to build, for tests that need many keys. */
    private static final int NARROW = 6;

    private static final Multiples GENERATOR = TableCheck.complete(TableCheck.CURVE.getG(), KeyTables.GENERATOR_WIDTH);
    private static final Multiples NARROW_GENERATOR = TableCheck.complete(TableCheck.CURVE.getG(), NARROW);
    private static final BigInteger SECRET = CurveKey.scalar(new Random(0));
    private static final CurveKey KEY = CurveKey.of(SECRET);
    private static final Multiples TABLE = TableCheck.complete(KEY.point(), WIDTH);

    private final Random random = new Random(Long.getLong("signatures.seed", 1));

    private static boolean proves(Multiples table, Signed signed) {
        return TableCheck.prove(GENERATOR, List.of(signed.by(table)))[0];
    }

    @Test
    void passesItsSelfTest() {
        assertThat(TableCheck.passesSelfTest()).isTrue();
    }

    @Test
    void agreesWithTheProviderOnValidAndAlteredSignatures() {
        for (int done = 0; done < COUNT; done += SIGNATURES_PER_KEY) {
            BigInteger secret = CurveKey.scalar(random);
            CurveKey key = CurveKey.of(secret);
            Multiples table = TableCheck.complete(key.point(), WIDTH);
            for (int own = 0; own < Math.min(SIGNATURES_PER_KEY, COUNT - done); own += SIGNATURES_PER_NONCE) {
                List<Signed> valid = signedWithOneNonce(secret);
                List<Signed> mixed = valid.stream()
                        .map(signed -> random.nextBoolean() ? signed : altered(signed))
                        .toList();
                boolean[] proven = TableCheck.prove(
                        GENERATOR,
                        mixed.stream().map(signed -> signed.by(table)).toList());
                for (int index = 0; index < proven.length; index++) {
                    Signed signed = mixed.get(index);
                    assertThat(proven[index])
                            .as(signed::toString)
                            .isEqualTo(key.providerAccepts(signed))
                            .isEqualTo(signed.equals(valid.get(index)));
                }
            }
        }
    }

    /** Sharing a nonce makes signing cheap, and leaves both scalars of the verification random. */
    private List<Signed> signedWithOneNonce(BigInteger secret) {
        BigInteger nonce = CurveKey.scalar(random);
        BigInteger r = CurveKey.timesGenerator(nonce).getAffineXCoord().toBigInteger();
        BigInteger inverse = BigIntegers.modOddInverseVar(ORDER, nonce);
        List<Signed> signatures = new ArrayList<>();
        while (signatures.size() < SIGNATURES_PER_NONCE) {
            BigInteger digest = new BigInteger(256, random);
            BigInteger s = digest.add(r.multiply(secret)).multiply(inverse).mod(ORDER);
            signatures.add(new Signed(new EcdsaSignature(r, s), CurveKey.bytes(digest)));
        }
        return signatures;
    }

    private Signed altered(Signed valid) {
        BigInteger r = valid.signature().r();
        BigInteger s = valid.signature().s();
        int bit = random.nextInt(256);
        return switch (random.nextInt(3)) {
            case 0 -> new Signed(new EcdsaSignature(r.flipBit(bit), s), valid.digest());
            case 1 -> new Signed(new EcdsaSignature(r, s.flipBit(bit)), valid.digest());
            default ->
                new Signed(
                        valid.signature(),
                        CurveKey.bytes(new BigInteger(1, valid.digest().toByteArray()).flipBit(bit)));
        };
    }

    /** A term is the sum of a multiple of the generator and a multiple of the key. */
    private record Term(BigInteger ofGenerator, BigInteger ofKey) {
        Term plus(Term other, int sign) {
            BigInteger factor = BigInteger.valueOf(sign);
            return new Term(
                    ofGenerator.add(other.ofGenerator.multiply(factor)), ofKey.add(other.ofKey.multiply(factor)));
        }
    }

    /** For each addition, the key is chosen so that its two points are equal, and then opposite. Other signatures in the batch are unharmed. */
    @Test
    @Tag("full")
    void leavesEqualAndOppositePointsAtEveryStepToTheProvider() {
        BigInteger u1 = CurveKey.scalar(random);
        BigInteger u2 = CurveKey.scalar(random);
        TableCheck.Claim ordinary = KEY.signed(u1, u2).by(TABLE);
        List<Term> terms = new ArrayList<>();
        digitValues(u1, NARROW).forEach(value -> terms.add(new Term(value, ZERO)));
        digitValues(u2, NARROW).forEach(value -> terms.add(new Term(ZERO, value)));
        int additions = terms.size() - 1;
        int tried = 0;
        while (terms.size() > 1) {
            for (int index = 0, pairs = terms.size() / 2; index < pairs; index++) {
                Term second = terms.remove(terms.size() - 1);
                for (int sign : new int[] {-1, 1}) {
                    Term zero = terms.get(index).plus(second, sign);
                    if (zero.ofKey().signum() != 0 && zero.ofGenerator().signum() != 0) {
                        CurveKey key = CurveKey.of(zero.ofGenerator()
                                .negate()
                                .multiply(zero.ofKey().modInverse(ORDER)));
                        Signed signed = key.signed(u1, u2);
                        TableCheck.Claim exceptional = signed.by(TableCheck.complete(key.point(), NARROW));
                        boolean endsAtInfinity = terms.size() == 1 && sign == 1;

                        assertThat(TableCheck.prove(NARROW_GENERATOR, List.of(ordinary, exceptional, ordinary)))
                                .containsExactly(true, false, true);
                        assertThat(key.providerAccepts(signed)).isEqualTo(!endsAtInfinity);
                        tried++;
                    }
                }
                terms.set(index, terms.get(index).plus(second, 1));
            }
        }
        // Different rows of one table cannot meet, and a few pairs of the first round come from one table.
        assertThat(tried).isGreaterThan(2 * (additions - 4));
    }

    /** The chord formula goes on with a slope of zero and arrives at -2x. The owner of a key could sign with that number. */
    @Test
    void theNumberThatRemainsFromAddingEqualPointsIsNoResult() {
        int[] stored = new int[PointSum.POINT_INTS];
        PointSum.write(KEY.point(), stored, 0);
        ECFieldElement x = KEY.point().getAffineXCoord();
        PointSum sum = new PointSum();
        sum.add(stored, 0, false);
        sum.add(stored, 0, false);

        PointSum.evaluate(List.of(sum));

        assertThat(sum.hasX(x.add(x).negate().toBigInteger())).isFalse();
    }

    @Test
    void aClaimWithoutTermsDoesNotInheritTheResultOfTheClaimBeforeIt() {
        Signed valid = KEY.signed(CurveKey.scalar(random), CurveKey.scalar(random));
        Signed outOfRange = new Signed(new EcdsaSignature(valid.signature().r(), ORDER), valid.digest());

        assertThat(proves(TABLE, valid)).isTrue();
        assertThat(proves(TABLE, outOfRange)).isFalse();
    }

    private static List<BigInteger> digitValues(BigInteger scalar, int width) {
        return IntStream.rangeClosed(0, 256 / width)
                .mapToObj(row ->
                        valueOfDigitsBelow(scalar, (row + 1) * width).subtract(valueOfDigitsBelow(scalar, row * width)))
                .filter(value -> value.signum() != 0)
                .toList();
    }

    private static BigInteger valueOfDigitsBelow(BigInteger scalar, int bit) {
        BigInteger low = scalar.mod(ONE.shiftLeft(bit));
        return bit > 0 && low.testBit(bit - 1) ? low.subtract(ONE.shiftLeft(bit)) : low;
    }

    @Test
    void provesSignaturesWithZeroDigitsExtremeDigitsAndTheLargestScalars() {
        List<BigInteger> scalars = new ArrayList<>(List.of(ONE, ORDER.subtract(ONE), ORDER.subtract(TWO)));
        for (int bit = 1; bit < 256; bit++) {
            scalars.add(ONE.shiftLeft(bit));
            scalars.add(ONE.shiftLeft(bit).subtract(ONE));
        }
        for (BigInteger scalar : scalars) {
            Signed signed = KEY.signed(scalar, scalar);
            assertThat(proves(TABLE, signed)).as("%x", scalar).isTrue();
            assertThat(KEY.providerAccepts(signed)).as("%x", scalar).isTrue();
        }
    }

    @Test
    void provesASignatureOfTheDigestZeroAndOfADigestAboveTheOrder() {
        Signed ofZero = KEY.signed(ZERO, CurveKey.scalar(random));
        Signed ofOrder = new Signed(ofZero.signature(), CurveKey.bytes(ORDER));

        assertThat(List.of(ofZero, ofOrder)).allMatch(signed -> proves(TABLE, signed) && KEY.providerAccepts(signed));
    }

    @Test
    void leavesAResultWhoseXIsNotBelowTheOrderToTheProvider() {
        ECPoint result = firstPointAbove(ORDER);
        BigInteger x = result.getAffineXCoord().toBigInteger();
        BigInteger u1 = CurveKey.scalar(random);
        BigInteger u2 = CurveKey.scalar(random);
        CurveKey key = CurveKey.of(result.subtract(CurveKey.timesGenerator(u1))
                .multiply(u2.modInverse(ORDER))
                .normalize());
        Multiples table = TableCheck.complete(key.point(), NARROW);
        Signed valid = Signed.of(u1, u2, x.subtract(ORDER));
        Signed unreduced = Signed.of(u1, u2, x);

        assertThat(proves(table, valid)).isFalse();
        assertThat(key.providerAccepts(valid)).isTrue();
        assertThat(proves(table, unreduced)).isFalse();
        assertThat(key.providerAccepts(unreduced)).isFalse();
    }

    private static ECPoint firstPointAbove(BigInteger bound) {
        var curve = TableCheck.CURVE.getCurve();
        for (ECFieldElement x = curve.fromBigInteger(bound).addOne(); ; x = x.addOne()) {
            ECFieldElement y =
                    x.square().add(curve.getA()).multiply(x).add(curve.getB()).sqrt();
            if (y != null) {
                return curve.validatePoint(x.toBigInteger(), y.toBigInteger());
            }
        }
    }

    @Test
    void anSWithoutAnInverseDoesNotSpoilTheOtherClaimsOfItsBatch() {
        Signed valid = KEY.signed(CurveKey.scalar(random), CurveKey.scalar(random));
        for (BigInteger s : List.of(ZERO, ORDER)) {
            Signed spoilt = new Signed(new EcdsaSignature(valid.signature().r(), s), valid.digest());

            assertThat(TableCheck.prove(GENERATOR, List.of(valid.by(TABLE), spoilt.by(TABLE), valid.by(TABLE))))
                    .containsExactly(true, false, true);
        }
    }

    @Test
    void provesNothingWithANumberOutsideTheGroup() {
        Signed valid = KEY.signed(CurveKey.scalar(random), CurveKey.scalar(random));
        BigInteger r = valid.signature().r();
        BigInteger s = valid.signature().s();

        assertThat(List.of(
                        new EcdsaSignature(r.add(ORDER), s),
                        new EcdsaSignature(r, s.add(ORDER)),
                        new EcdsaSignature(r, ORDER),
                        new EcdsaSignature(ZERO, s),
                        new EcdsaSignature(r, ZERO)))
                .noneMatch(signature -> proves(TABLE, new Signed(signature, valid.digest())));
    }
}
