package dev.grapevine.crypto.sign;

import java.math.BigInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;

/**
 * A table of multiples of one point of the curve P-256. It multiplies the point by any scalar with one addition for each row, and no doubling.
 *
 * <p>With a width of w bits, row i holds j·2<sup>wi</sup>·P for j from 1 to 2<sup>w-1</sup>. A scalar is written in signed digits of w bits, and
 * each digit selects an entry or its negative. The table is built one row at a time, so that no caller waits for all of it. It is safe from any
 * thread.
 */
final class Multiples {
    private static final int SCALAR_BITS = 256;
    /** A digit is read from three bytes, of which the last may lie beyond the scalar. */
    private static final int SCALAR_BYTES = SCALAR_BITS / Byte.SIZE + 3;

    private final int width;
    private final int[][] rows;
    private final Lock builder = new ReentrantLock();
    /** The first entry of the next row. Only the holder of the lock uses it. */
    private ECPoint next;

    private volatile int built;

    /** @param width the bits of a digit, at most 16 */
    Multiples(ECPoint point, int width) {
        this.width = width;
        this.rows = new int[rows(width)][];
        this.next = point;
    }

    /** The highest digit must have a zero as its sign bit, so the rows cover one bit more than a scalar has. */
    private static int rows(int width) {
        return SCALAR_BITS / width + 1;
    }

    /** Returns the memory that a complete table of this width takes. */
    static long bytes(int width) {
        return ((long) rows(width) << (width - 1)) * PointSum.POINT_INTS * Integer.BYTES;
    }

    boolean isComplete() {
        return built == rows.length;
    }

    /** Adds a row, unless the table is complete or another thread is adding one. */
    void grow() {
        if (builder.tryLock()) {
            try {
                int row = built;
                if (row < rows.length) {
                    rows[row] = nextRow();
                    built = row + 1;
                }
            } finally {
                builder.unlock();
            }
        }
    }

    private int[] nextRow() {
        ECPoint[] points = new ECPoint[1 << (width - 1)];
        points[0] = next.normalize();
        for (int index = 1; index < points.length; index++) {
            points[index] = points[index - 1].add(points[0]);
        }
        next.getCurve().normalizeAll(points);
        int[] row = new int[points.length * PointSum.POINT_INTS];
        for (int index = 0; index < points.length; index++) {
            PointSum.write(points[index], row, index * PointSum.POINT_INTS);
        }
        next = points[points.length - 1].twice();
        return row;
    }

    /**
     * Appends the terms of a multiple of the point to a sum. The table must be complete.
     *
     * @param scalar a number from 0 to 2<sup>256</sup> - 1
     */
    void addTo(PointSum sum, BigInteger scalar) {
        byte[] doubled = BigIntegers.asUnsignedByteArray(SCALAR_BYTES, scalar.shiftLeft(1));
        for (int row = 0; row < rows.length; row++) {
            sum.prefetch(rows[row], Math.max(0, offset(digit(doubled, row * width))));
        }
        for (int row = 0; row < rows.length; row++) {
            int digit = digit(doubled, row * width);
            if (digit != 0) {
                sum.add(rows[row], offset(digit), digit < 0);
            }
        }
    }

    private static int offset(int digit) {
        return (Math.abs(digit) - 1) * PointSum.POINT_INTS;
    }

    /** Booth's recoding reads a digit's bits as a signed number, and adds the sign bit of the digit below. The doubling puts a zero below the first. */
    private int digit(byte[] doubled, int firstBit) {
        int low = doubled.length - 1 - firstBit / Byte.SIZE;
        int bytes = (doubled[low - 2] & 0xFF) << 16 | (doubled[low - 1] & 0xFF) << 8 | (doubled[low] & 0xFF);
        int bits = (bytes >> (firstBit % Byte.SIZE)) & ((2 << width) - 1);
        return (bits >> 1) - ((bits >> width) << width) + (bits & 1);
    }
}
