package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Varint;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves that the holder of a pseudonym has a credential of an issuer. It discloses the OU and the role, and hides the enrollment ID and the
 * revocation handle. The fields have the names of Idemix's message Signature.
 */
public final class CredentialProof {
    private static final int A_PRIME = 1;
    private static final int A_BAR = 2;
    private static final int B_PRIME = 3;
    private static final int PROOF_C = 4;
    private static final int PROOF_S_SK = 5;
    private static final int PROOF_S_E = 6;
    private static final int PROOF_S_R2 = 7;
    private static final int PROOF_S_R3 = 8;
    private static final int PROOF_S_S_PRIME = 9;
    private static final int PROOF_S_ATTRS = 10;
    private static final int NONCE = 11;
    private static final int NYM = 12;
    private static final int PROOF_S_R_NYM = 13;
    private static final int REVOCATION_EPOCH_PK = 14;
    private static final int REVOCATION_PK_SIG = 15;
    private static final int EPOCH = 16;
    private static final int NON_REVOCATION_PROOF = 17;
    private static final int REVOCATION_ALG = 1;

    /** The two last fields must be well-formed, but Go ignores their values. */
    private static final Shape SHAPE = Shape.message(
            Point.SHAPE,
            Point.SHAPE,
            Point.SHAPE,
            Shape.BYTES,
            Shape.BYTES,
            Shape.BYTES,
            Shape.BYTES,
            Shape.BYTES,
            Shape.BYTES,
            Shape.BYTES.repeated(),
            Shape.BYTES,
            Point.SHAPE,
            Shape.BYTES,
            TwistPoint.SHAPE,
            Shape.BYTES,
            Shape.INT64,
            Shape.message(Shape.INT32, Shape.BYTES),
            Shape.message(Point.SHAPE, Shape.BYTES),
            Shape.message(Point.SHAPE, Shape.BYTES));

    /** Has a byte for each attribute, which is 1 if the attribute is disclosed. */
    private static final ByteString DISCLOSURE = ByteString.fromHex("01010000");

    private static final ByteString EPOCH_TAG = ByteString.fromHex("08");

    private final Fields fields;
    private final Point aPrime;
    private final Point aBar;
    private final Point bPrime;
    private final Point nym;
    private final List<ByteString> hidden;

    /** Reads a proof and checks its form, which costs little. */
    public CredentialProof(ByteString bytes) throws RefusedException {
        fields = WireMessage.read(SHAPE, bytes);
        aPrime = Point.read(fields.messageOrEmpty(A_PRIME));
        aBar = Point.read(fields.messageOrEmpty(A_BAR));
        bPrime = Point.read(fields.messageOrEmpty(B_PRIME));
        nym = Point.read(fields.messageOrEmpty(NYM));
        hidden = fields.list(PROOF_S_ATTRS);
        TwistPoint.read(fields.messageOrEmpty(REVOCATION_EPOCH_PK));
        WireMessage.require(!aPrime.isInfinity(), "the first point of the proof is not on the curve");
        WireMessage.require(hidden.size() == 2, "the proof does not hide exactly two attributes");
        WireMessage.require(
                fields.has(NON_REVOCATION_PROOF)
                        && fields.messageOrEmpty(NON_REVOCATION_PROOF).number(REVOCATION_ALG) == 0,
                "the proof has no known revocation algorithm");
    }

    /** Returns whether the proof was made for this pseudonym. */
    public boolean isFor(Pseudonym pseudonym) {
        return nym.write().substring(1).equals(pseudonym.coordinates());
    }

    /** Returns whether all numbers and the points of G1 have the only form that strict releases read. */
    public boolean isCanonical() throws RefusedException {
        for (int point : List.of(A_PRIME, A_BAR, B_PRIME, NYM)) {
            if (!Point.isCanonical(fields.messageOrEmpty(point))) {
                return false;
            }
        }
        Stream<ByteString> numbers = IntStream.of(
                        PROOF_C, PROOF_S_SK, PROOF_S_E, PROOF_S_R2, PROOF_S_R3, PROOF_S_S_PRIME, NONCE, PROOF_S_R_NYM)
                .mapToObj(fields::bytes);
        return Stream.concat(numbers, hidden.stream()).allMatch(Scalars::isCanonical);
    }

    public long epoch() {
        return fields.number(EPOCH);
    }

    /** Returns what the revocation authority signs: a CredentialRevocationInformation with the epoch and its key. */
    public ByteString epochStatement() {
        ByteString number = epoch() == 0 ? ByteString.EMPTY : EPOCH_TAG.concat(Varint.of(epoch()));
        return number.concat(
                Fields.serialise(2, fields.messageOrEmpty(REVOCATION_EPOCH_PK).toByteString()));
    }

    public ByteString epochSignature() {
        return fields.bytes(REVOCATION_PK_SIG);
    }

    /** Returns whether the epoch's key is a point of G2 in canonical form. This costs a multiplication. */
    public boolean hasCanonicalEpochKey() throws RefusedException {
        return TwistPoint.isCanonical(fields.messageOrEmpty(REVOCATION_EPOCH_PK));
    }

    /** Returns whether the issuer has certified these attributes. This takes about ten times as long as a pseudonym's signature. */
    public Outcome proves(IssuerKey issuer, ByteString unit, int role) {
        BigInteger challenge = scalar(PROOF_C);
        List<Point> bases = issuer.hAttrs;
        Point t1 = aPrime.timesPlus(scalar(PROOF_S_E), issuer.hRand, scalar(PROOF_S_R2))
                .minus(aBar.minus(bPrime).times(challenge));
        Point disclosed = Point.GENERATOR
                .plus(bases.get(0).times(Scalars.hash(unit)))
                .plus(bases.get(1).times(BigInteger.valueOf(role)));
        Point t2 = issuer.hRand
                .times(scalar(PROOF_S_S_PRIME))
                .plus(bPrime.timesPlus(scalar(PROOF_S_R3), issuer.hSk, scalar(PROOF_S_SK)))
                .plus(bases.get(2).timesPlus(Scalars.of(hidden.get(0)), bases.get(3), Scalars.of(hidden.get(1))))
                .plus(disclosed.times(challenge));
        Point t3 = issuer.hSk
                .timesPlus(scalar(PROOF_S_SK), issuer.hRand, scalar(PROOF_S_R_NYM))
                .minus(nym.times(challenge));
        Predicate<Boolean> holds = isStrict -> challenge.equals(Scalars.challenge(
                scalar(NONCE),
                Pseudonym.LABEL,
                t1.write(isStrict),
                t2.write(isStrict),
                t3.write(isStrict),
                aPrime.write(),
                aBar.write(),
                bPrime.write(),
                nym.write(),
                issuer.hash(),
                DISCLOSURE));
        Outcome outcome = Outcome.of(holds, t1, t2, t3);
        return outcome.equals(Outcome.FAILURE) || issuer.w.pairsLikeGenerator(aPrime, aBar) ? outcome : Outcome.FAILURE;
    }

    private BigInteger scalar(int number) {
        return Scalars.of(fields.bytes(number));
    }
}
