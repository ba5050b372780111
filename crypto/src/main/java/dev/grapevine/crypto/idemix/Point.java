package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import org.apache.milagro.amcl.FP256BN.BIG;
import org.apache.milagro.amcl.FP256BN.ECP;
import org.apache.milagro.amcl.FP256BN.PAIR;
import org.apache.milagro.amcl.FP256BN.ROM;

/**
 * A point of the group G1. Older releases hash a computed point at infinity with whatever Y the projective formulas have left, and a signer can choose such a
 * point. Callers must therefore use the same operations in the same order as Go, even where others would be faster.
 */
final class Point {
    static final Shape SHAPE = Shape.message(Shape.BYTES, Shape.BYTES);
    static final Point GENERATOR = new Point(ECP.generator());

    private static final BigInteger MODULUS = Scalars.of(new BIG(ROM.Modulus));

    /** The first byte of a written point. */
    static final ByteString UNCOMPRESSED = ByteString.fromHex("04");

    private static final ByteString INFINITY =
            UNCOMPRESSED.concat(Scalars.padded(BigInteger.ZERO)).concat(Scalars.padded(BigInteger.ONE));

    private final ECP point;

    private Point(ECP point) {
        this.point = point;
    }

    static Point read(Fields message) throws RefusedException {
        return of(coordinates(message, 2));
    }

    /** Whether a point's message has the reduced coordinates of a finite point. */
    static boolean isCanonical(Fields message) throws RefusedException {
        return read(message).hasCanonically(coordinates(message, 2));
    }

    boolean hasCanonically(ByteString coordinates) {
        return !isInfinity() && write().substring(1).equals(coordinates);
    }

    /** Joins the first fields of a point's message. */
    static ByteString coordinates(Fields message, int count) throws RefusedException {
        ByteString joined = ByteString.EMPTY;
        for (int number = 1; number <= count; number++) {
            WireMessage.require(
                    message.bytes(number).size() == Scalars.BYTES, "a point lacks a coordinate of 32 bytes");
            joined = joined.concat(message.bytes(number));
        }
        return joined;
    }

    /** Returns the point with these two coordinates, or the point at infinity if they are not on the curve. */
    static Point of(ByteString coordinates) {
        return new Point(ECP.fromBytes(UNCOMPRESSED.concat(coordinates).toByteArray()));
    }

    /** Returns a copy, because Milagro's points are mutable. */
    ECP toMilagro() {
        return new ECP(point);
    }

    boolean isInfinity() {
        return toMilagro().is_infinity();
    }

    Point plus(Point other) {
        ECP sum = toMilagro();
        sum.add(other.toMilagro());
        return new Point(sum);
    }

    Point minus(Point other) {
        ECP difference = toMilagro();
        difference.sub(other.toMilagro());
        return new Point(difference);
    }

    Point times(BigInteger factor) {
        return new Point(PAIR.G1mul(toMilagro(), Scalars.toMilagro(factor)));
    }

    /** Returns the sum of two products, which share their doublings. */
    Point timesPlus(BigInteger factor, Point other, BigInteger otherFactor) {
        return new Point(
                toMilagro().mul2(Scalars.toMilagro(factor), other.toMilagro(), Scalars.toMilagro(otherFactor)));
    }

    /** Returns the bytes that proofs hash. */
    ByteString write() {
        ECP affine = toMilagro();
        affine.affine();
        return UNCOMPRESSED.concat(write(affine.getX())).concat(write(affine.getY()));
    }

    /** Returns the bytes that proofs hash. Strict releases write the point at infinity in one form, however it was computed. */
    ByteString write(boolean isStrict) {
        return isStrict && isInfinity() ? INFINITY : write();
    }

    /** Writes a coordinate. Milagro's Java code may return the modulus where its Go code returns 0. */
    static ByteString write(BIG coordinate) {
        return Scalars.padded(Scalars.of(coordinate).mod(MODULUS));
    }
}
