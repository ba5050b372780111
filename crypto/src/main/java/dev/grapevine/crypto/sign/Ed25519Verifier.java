package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PayloadVerifier;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc7748.X25519Field;

/**
 * Verifies the Ed25519 signatures of one key by Go's rules, which no Java provider follows exactly. The key may be any encoding of any point
 * of the curve, also a non-canonical one or one of small order. The scalar S must be reduced. R must have the very bytes of [S]B - [k]A, without
 * multiplication by the cofactor. Fabric adds that an empty message has no valid signature. All inputs are public, so the running time may depend on them.
 */
public final class Ed25519Verifier implements PayloadVerifier {
    /** The length of a key, and of each half of a signature. */
    public static final int KEY_BYTES = 32;

    private static final BigInteger PRIME = BigInteger.ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));
    private static final BigInteger ORDER =
            BigInteger.ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));
    private static final int[] D = fraction(-121_665, 121_666);
    private static final int[] TWICE_D = fraction(-2 * 121_665, 121_666);

    private static final int WINDOW_BITS = 4;
    private static final Point[] BASE_MULTIPLES =
            Point.of(fraction(4, 5), false).orElseThrow().multiples();

    private final byte[] key;
    /** Empty if the key is not on the curve. Such a key has no valid signatures. */
    private final Optional<Point> negatedKey;

    /** @throws IllegalArgumentException if the key does not have {@value #KEY_BYTES} bytes */
    public Ed25519Verifier(ByteString key) {
        if (key.size() != KEY_BYTES) {
            throw new IllegalArgumentException("an Ed25519 key has " + KEY_BYTES + " bytes, not " + key.size());
        }
        this.key = key.toByteArray();
        negatedKey = Point.of(element(this.key), this.key[KEY_BYTES - 1] >= 0);
    }

    @Override
    public boolean verify(ByteString signature, ByteString payload) {
        if (signature.size() != 2 * KEY_BYTES || negatedKey.isEmpty() || payload.isEmpty()) {
            return false;
        }
        byte[] r = signature.substring(0, KEY_BYTES).toByteArray();
        byte[] s = signature.substring(KEY_BYTES).toByteArray();
        if (number(s).compareTo(ORDER) >= 0) {
            return false;
        }
        byte[] k = challenge(r, payload);
        Point[] keyMultiples = negatedKey.get().multiples();
        Point sum = new Point();
        int[][] scratch = Point.scratch();
        for (int bit = KEY_BYTES * Byte.SIZE - WINDOW_BITS; bit >= 0; bit -= WINDOW_BITS) {
            for (int doubling = 0; doubling < WINDOW_BITS; doubling++) {
                sum.setSum(sum, sum, scratch);
            }
            sum.setSum(sum, BASE_MULTIPLES[window(s, bit)], scratch);
            sum.setSum(sum, keyMultiples[window(k, bit)], scratch);
        }
        return Arrays.equals(sum.encoded(), r);
    }

    private byte[] challenge(byte[] r, ByteString payload) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-512");
            digest.update(r);
            digest.update(key);
            payload.asReadOnlyByteBufferList().forEach(digest::update);
            return littleEndian(number(digest.digest()).mod(ORDER));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-512", e);
        }
    }

    private static int window(byte[] scalar, int bit) {
        return (scalar[bit / Byte.SIZE] >> (bit % Byte.SIZE)) & ((1 << WINDOW_BITS) - 1);
    }

    private static BigInteger number(byte[] littleEndian) {
        return new BigInteger(1, org.bouncycastle.util.Arrays.reverse(littleEndian));
    }

    private static byte[] littleEndian(BigInteger number) {
        return Arrays.copyOf(org.bouncycastle.util.Arrays.reverse(number.toByteArray()), KEY_BYTES);
    }

    private static int[] fraction(long numerator, long denominator) {
        BigInteger inverse = BigInteger.valueOf(denominator).modInverse(PRIME);
        return element(
                littleEndian(inverse.multiply(BigInteger.valueOf(numerator)).mod(PRIME)));
    }

    /** Reads the lower 255 bits. Newer releases of Bouncy Castle deprecate the method, but older ones lack its successor. */
    @SuppressWarnings("deprecation")
    private static int[] element(byte[] littleEndian) {
        int[] element = X25519Field.create();
        X25519Field.decode(littleEndian, 0, element);
        return element;
    }

    /** A point in the extended coordinates of RFC 8032, section 5.1.4. A new one is the neutral point. */
    private static final class Point {
        private final int[] x = X25519Field.create();
        private final int[] y = X25519Field.create();
        private final int[] z = X25519Field.create();
        private final int[] t = X25519Field.create();

        Point() {
            X25519Field.one(y);
            X25519Field.one(z);
        }

        /** Returns the point with this y, if there is one. The parity is ignored where x is zero. */
        static Optional<Point> of(int[] y, boolean oddX) {
            int[] numerator = X25519Field.create();
            int[] denominator = X25519Field.create();
            X25519Field.sqr(y, numerator);
            X25519Field.mul(numerator, D, denominator);
            X25519Field.subOne(numerator);
            X25519Field.addOne(denominator);
            Point point = new Point();
            if (!X25519Field.sqrtRatioVar(numerator, denominator, point.x)) {
                return Optional.empty();
            }
            if (isOdd(point.x) != oddX) {
                X25519Field.negate(point.x, point.x);
            }
            X25519Field.copy(y, 0, point.y, 0);
            X25519Field.mul(point.x, y, point.t);
            return Optional.of(point);
        }

        private static boolean isOdd(int[] element) {
            X25519Field.normalize(element);
            return (element[0] & 1) != 0;
        }

        static int[][] scratch() {
            return new int[4][X25519Field.SIZE];
        }

        Point[] multiples() {
            Point[] multiples = new Point[1 << WINDOW_BITS];
            int[][] scratch = scratch();
            Arrays.setAll(multiples, index -> new Point());
            for (int index = 1; index < multiples.length; index++) {
                multiples[index].setSum(multiples[index - 1], this, scratch);
            }
            return multiples;
        }

        /** The formula is complete: it holds for equal points and for the neutral one. Either summand may be this point. */
        void setSum(Point p, Point q, int[][] scratch) {
            int[] a = scratch[0];
            int[] b = scratch[1];
            int[] c = scratch[2];
            int[] d = scratch[3];
            X25519Field.apm(p.y, p.x, b, a);
            X25519Field.apm(q.y, q.x, d, c);
            X25519Field.mul(a, c, a);
            X25519Field.mul(b, d, b);
            X25519Field.mul(p.t, q.t, c);
            X25519Field.mul(c, TWICE_D, c);
            X25519Field.mul(p.z, q.z, d);
            X25519Field.add(d, d, d);
            X25519Field.carry(d);
            X25519Field.apm(b, a, b, a);
            X25519Field.apm(d, c, d, c);
            X25519Field.mul(a, c, x);
            X25519Field.mul(d, b, y);
            X25519Field.mul(a, b, t);
            X25519Field.mul(c, d, z);
        }

        byte[] encoded() {
            int[] inverse = X25519Field.create();
            int[] affine = X25519Field.create();
            byte[] encoded = new byte[KEY_BYTES];
            X25519Field.invVar(z, inverse);
            X25519Field.mul(y, inverse, affine);
            X25519Field.normalize(affine);
            X25519Field.encode(affine, encoded, 0);
            X25519Field.mul(x, inverse, affine);
            if (isOdd(affine)) {
                encoded[KEY_BYTES - 1] |= Byte.MIN_VALUE;
            }
            return encoded;
        }
    }
}
