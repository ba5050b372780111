package dev.grapevine.crypto.idemix;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The public key of an issuer of credentials. Its points have the names of Idemix's message IssuerPublicKey. */
public final class IssuerKey {
    private static final List<ByteString> ATTRIBUTES = Stream.of("OU", "Role", "EnrollmentID", "RevocationHandle")
            .map(ByteString::copyFromUtf8)
            .toList();

    private static final int ATTRIBUTE_NAMES = 1;
    private static final int H_SK = 2;
    private static final int H_RAND = 3;
    private static final int H_ATTRS = 4;
    private static final int W = 5;
    private static final int BAR_G1 = 6;
    private static final int BAR_G2 = 7;
    private static final int PROOF_C = 8;
    private static final int PROOF_S = 9;
    private static final int HASH = 10;
    private static final Shape SHAPE = Shape.message(
            Shape.TEXT.repeated(),
            Point.SHAPE,
            Point.SHAPE,
            Point.SHAPE.repeated(),
            TwistPoint.SHAPE,
            Point.SHAPE,
            Point.SHAPE,
            Shape.BYTES,
            Shape.BYTES,
            Shape.BYTES);

    final Point hSk;
    final Point hRand;
    final List<Point> hAttrs;
    final TwistPoint w;

    private final ByteString hash;

    private IssuerKey(Fields key) throws RefusedException {
        hSk = Point.read(key.messageOrEmpty(H_SK));
        hRand = Point.read(key.messageOrEmpty(H_RAND));
        List<Point> bases = new ArrayList<>();
        for (Fields base : key.messages(H_ATTRS)) {
            bases.add(Point.read(base));
        }
        hAttrs = List.copyOf(bases);
        w = TwistPoint.read(key.messageOrEmpty(W));
        hash = Scalars.write(Scalars.hash(key.without(HASH).toByteString()));
    }

    /** Reads a key, and checks its attributes and the proof that its issuer knows the secret key. */
    public static IssuerKey read(ByteString bytes, FabricRules release) throws RefusedException {
        boolean isStrict = release.has(Change.STRICT_IDEMIX);
        Fields message = WireMessage.read(SHAPE, bytes);
        Point barG1 = pointOfKnownCurve(message.messageOrEmpty(BAR_G1));
        Point barG2 = Point.read(message.messageOrEmpty(BAR_G2));
        IssuerKey key = new IssuerKey(message);
        require(
                message.list(ATTRIBUTE_NAMES).equals(ATTRIBUTES) && key.hAttrs.size() >= ATTRIBUTES.size(),
                "malformed-msp",
                "the issuer key must have the attributes OU, Role, EnrollmentID and RevocationHandle");
        if (isStrict) {
            key.demandCanonical(message);
        }
        BigInteger challenge = Scalars.of(message.bytes(PROOF_C));
        BigInteger response = Scalars.of(message.bytes(PROOF_S));
        BigInteger negated = challenge.negate().mod(Scalars.ORDER);
        BigInteger expected = Scalars.hash(
                TwistPoint.GENERATOR.times(response).plus(key.w.times(negated)).write(isStrict),
                barG1.times(response).plus(barG2.times(negated)).write(isStrict),
                TwistPoint.GENERATOR.write(),
                barG1.write(),
                key.w.write(),
                barG2.write());
        require(challenge.equals(expected), "malformed-msp", "the proof in the issuer key does not verify");
        return key;
    }

    private void demandCanonical(Fields message) throws RefusedException {
        List<Fields> points = new ArrayList<>(message.messages(H_ATTRS));
        IntStream.of(H_SK, H_RAND, BAR_G1, BAR_G2)
                .mapToObj(message::messageOrEmpty)
                .forEach(points::add);
        boolean isCanonical = Scalars.isCanonical(message.bytes(PROOF_C))
                && Scalars.isCanonical(message.bytes(PROOF_S))
                && TwistPoint.isCanonical(message.messageOrEmpty(W));
        for (Fields point : points) {
            isCanonical &= Point.isCanonical(point);
        }
        require(isCanonical, "malformed-msp", "a number or a point of the issuer key is not in canonical form");
        long bases = Stream.concat(Stream.of(hSk, hRand), hAttrs.stream())
                .map(Point::write)
                .distinct()
                .count();
        require(
                hAttrs.size() == ATTRIBUTES.size() && bases == ATTRIBUTES.size() + 2,
                "malformed-msp",
                "the issuer key must have one base for each attribute, and no base twice");
    }

    /** A key does not name its curve, but this point must be a finite point of it. */
    private static Point pointOfKnownCurve(Fields message) throws RefusedException {
        require(
                message.bytes(1).size() == Scalars.BYTES && !Point.read(message).isInfinity(),
                "unsupported-curve",
                "the issuer key is not on FP256BN, and the MSP names no other curve");
        return Point.read(message);
    }

    /** Returns the hash that proofs and signatures cover. It is computed, whatever the key's own field says. */
    public ByteString hash() {
        return hash;
    }
}
