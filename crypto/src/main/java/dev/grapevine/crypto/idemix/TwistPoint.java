package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.util.stream.IntStream;
import org.apache.milagro.amcl.FP256BN.ECP;
import org.apache.milagro.amcl.FP256BN.ECP2;
import org.apache.milagro.amcl.FP256BN.FP2;
import org.apache.milagro.amcl.FP256BN.PAIR;

/** A point of the curve that contains the group G2. Only strict releases ask whether a point is in that group. */
final class TwistPoint {
    static final Shape SHAPE = Shape.message(Shape.BYTES, Shape.BYTES, Shape.BYTES, Shape.BYTES);
    static final TwistPoint GENERATOR = new TwistPoint(ECP2.generator());

    private static final ByteString INFINITY = ByteString.copyFrom(IntStream.of(0, 0, 1, 0)
            .mapToObj(coordinate -> Scalars.padded(BigInteger.valueOf(coordinate)))
            .toList());

    private final ECP2 point;

    private TwistPoint(ECP2 point) {
        this.point = point;
    }

    /** Reads a point, which is the point at infinity if its coordinates are not on the curve. */
    static TwistPoint read(Fields message) throws RefusedException {
        return new TwistPoint(ECP2.fromBytes(Point.coordinates(message, 4).toByteArray()));
    }

    /** Whether a point's message has the reduced coordinates of a finite point of G2. This costs a multiplication. */
    static boolean isCanonical(Fields message) throws RefusedException {
        TwistPoint read = read(message);
        return !read.isInfinity()
                && read.write().equals(Point.coordinates(message, 4))
                && read.times(Scalars.ORDER).isInfinity();
    }

    private boolean isInfinity() {
        return toMilagro().is_infinity();
    }

    private ECP2 toMilagro() {
        return new ECP2(point);
    }

    TwistPoint plus(TwistPoint other) {
        ECP2 sum = toMilagro();
        sum.add(other.toMilagro());
        return new TwistPoint(sum);
    }

    TwistPoint times(BigInteger factor) {
        return new TwistPoint(toMilagro().mul(Scalars.toMilagro(factor)));
    }

    /** Returns whether the pairing of this point with a finite point equals the pairing of the generator with another point. */
    boolean pairsLikeGenerator(Point own, Point ofGenerator) {
        // Go defines a pairing with the point at infinity as 1, and Milagro's Java code has no such case.
        if (ofGenerator.isInfinity()) {
            return PAIR.fexp(PAIR.ate(toMilagro(), own.toMilagro())).isunity();
        }
        ECP negated = ofGenerator.toMilagro();
        negated.neg();
        return PAIR.fexp(PAIR.ate2(toMilagro(), own.toMilagro(), GENERATOR.toMilagro(), negated))
                .isunity();
    }

    /** Returns the bytes that proofs hash. */
    ByteString write() {
        ECP2 affine = toMilagro();
        affine.affine();
        return write(affine.getX()).concat(write(affine.getY()));
    }

    /** As {@link Point#write(boolean)}. */
    ByteString write(boolean isStrict) {
        return isStrict && isInfinity() ? INFINITY : write();
    }

    private static ByteString write(FP2 coordinate) {
        return Point.write(coordinate.getA()).concat(Point.write(coordinate.getB()));
    }
}
