package dev.grapevine.crypto.sign;

import static org.bouncycastle.math.ec.custom.sec.SecP256R1Field.multiply;
import static org.bouncycastle.math.ec.custom.sec.SecP256R1Field.negate;
import static org.bouncycastle.math.ec.custom.sec.SecP256R1Field.square;
import static org.bouncycastle.math.ec.custom.sec.SecP256R1Field.subtract;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.raw.Mod;
import org.bouncycastle.math.raw.Nat256;
import org.bouncycastle.util.BigIntegers;
import org.bouncycastle.util.Pack;

/**
 * A sum of affine points of the curve P-256, computed with Bouncy Castle's field arithmetic.
 *
 * <p>The terms are added in pairs, which halves their number in each round. All additions of a round, in all sums that are evaluated together,
 * share one inversion (Montgomery's trick), so an addition costs six multiplications. The chord formula has one exceptional case: the two points
 * have the same x coordinate, so they are equal or opposite. A sum that meets it has no result, and does not affect the others.
 *
 * <p>Only public data is added here, so the time may depend on it. A sum is reused to avoid allocation, and belongs to one thread.
 */
final class PointSum {
    private static final int INTS = 8;
    /** A stored point is its x coordinate followed by its y coordinate. */
    static final int POINT_INTS = 2 * INTS;

    private static final int[] PRIME =
            Nat256.fromBigInteger(TableCheck.CURVE.getCurve().getField().getCharacteristic());

    private static final class Term {
        final int[] x = new int[INTS];
        final int[] y = new int[INTS];
        /** The difference between this term's x coordinate and that of the term to which it is being added. */
        final int[] run = new int[INTS];
    }

    private final int[] product = new int[2 * INTS];
    private final int[] slope = new int[INTS];
    private final int[] newX = new int[INTS];
    private Term[] terms = new Term[0];
    private int size;
    private boolean exceptional;

    /** Stores a normalised point in the form that {@link #add} reads. */
    static void write(ECPoint point, int[] points, int offset) {
        write(point.getAffineXCoord().getEncoded(), points, offset);
        write(point.getAffineYCoord().getEncoded(), points, offset + INTS);
    }

    private static void write(byte[] bigEndian, int[] littleEndian, int offset) {
        for (int index = 0; index < INTS; index++) {
            littleEndian[offset + index] = Pack.bigEndianToInt(bigEndian, (INTS - 1 - index) * Integer.BYTES);
        }
    }

    void clear() {
        size = 0;
        exceptional = false;
    }

    /** Loads a stored point into the CPU's cache. The cache misses of many such calls overlap, whereas those of {@link #add} follow each other. */
    void prefetch(int[] points, int offset) {
        // The result is kept only so that the compiler keeps the reads.
        slope[0] ^= points[offset] ^ points[offset + POINT_INTS - 1];
    }

    /** Appends the stored point at an offset, or its negative, as a term. */
    void add(int[] points, int offset, boolean negative) {
        if (size == terms.length) {
            // The sum outlives a failed allocation, so it gets the longer array only once that is filled.
            Term[] longer = Arrays.copyOf(terms, size + 1);
            longer[size] = new Term();
            terms = longer;
        }
        Term term = terms[size++];
        Nat256.copy(points, offset, term.x, 0);
        Nat256.copy(points, offset + INTS, term.y, 0);
        if (negative) {
            negate(term.y, term.y);
        }
    }

    /** Adds up the terms of each sum. */
    static void evaluate(List<PointSum> sums) {
        int[] runs = new int[INTS];
        int[] inverse = new int[INTS];
        int longest = 0;
        for (PointSum sum : sums) {
            longest = Math.max(longest, sum.size);
        }
        for (; longest > 1; longest -= longest / 2) {
            Nat256.zero(runs);
            runs[0] = 1;
            for (PointSum sum : sums) {
                sum.collectRuns(runs);
            }
            Mod.checkedModOddInverseVar(PRIME, runs, inverse);
            for (int index = sums.size() - 1; index >= 0; index--) {
                sums.get(index).addPairs(inverse);
            }
        }
    }

    /** Pairs the first term with the last, and so on. The second term of a pair keeps the chord's rise, times the product of all earlier runs. */
    private void collectRuns(int[] runs) {
        for (int index = 0; index < size / 2; index++) {
            Term first = terms[index];
            Term second = terms[size - 1 - index];
            subtract(second.x, first.x, second.run);
            if (Nat256.isZero(second.run)) {
                exceptional = true;
                second.run[0] = 1;
            }
            subtract(second.y, first.y, second.y);
            multiply(second.y, runs, second.y, product);
            multiply(runs, second.run, runs, product);
        }
    }

    /** Adds the pairs in reverse order. At each pair, {@code inverse} is that of the product of all runs up to the pair's own. */
    private void addPairs(int[] inverse) {
        for (int index = size / 2 - 1; index >= 0; index--) {
            Term first = terms[index];
            Term second = terms[size - 1 - index];
            multiply(second.y, inverse, slope, product);
            multiply(inverse, second.run, inverse, product);

            square(slope, newX, product);
            subtract(newX, second.x, newX);
            subtract(newX, first.x, newX);
            subtract(first.x, newX, first.x);
            multiply(slope, first.x, slope, product);
            subtract(slope, first.y, first.y);
            Nat256.copy(newX, first.x);
        }
        size -= size / 2;
    }

    /** Says whether the evaluated sum is a point with this x coordinate, and no addition was exceptional. */
    boolean hasX(BigInteger expected) {
        write(BigIntegers.asUnsignedByteArray(INTS * Integer.BYTES, expected), newX, 0);
        return size == 1 && !exceptional && Nat256.eq(newX, terms[0].x);
    }
}
