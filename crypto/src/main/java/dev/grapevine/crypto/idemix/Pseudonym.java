package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.math.BigInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The public key of an Idemix identity. Anyone can make one; only a {@link CredentialProof} shows membership. */
public final class Pseudonym {
    /** The first bytes of the transcript of a signature or a proof. */
    static final ByteString LABEL = ByteString.copyFromUtf8("sign");

    private static final int PROOF_C = 1;
    private static final int PROOF_S_SK = 2;
    private static final int PROOF_S_R_NYM = 3;
    private static final int NONCE = 4;
    private static final Shape SIGNATURE = Shape.message(Shape.BYTES, Shape.BYTES, Shape.BYTES, Shape.BYTES);

    private final Point point;
    private final ByteString written;
    private final boolean isShort;
    private final boolean isCanonical;

    private Pseudonym(ByteString whole, ByteString x, ByteString y) {
        this.point = Point.of(whole);
        this.written = point.write();
        this.isShort = x.size() + y.size() < whole.size();
        this.isCanonical = x.size() == y.size() && point.hasCanonically(whole);
    }

    /** Reads a pseudonym if any release does. Go joins the two fields and halves the result, and may put the byte 4 before one that is a byte short. */
    public static Pseudonym read(ByteString x, ByteString y) throws RefusedException {
        ByteString joined = x.concat(y);
        ByteString whole = joined.size() == 2 * Scalars.BYTES ? joined : Point.UNCOMPRESSED.concat(joined);
        WireMessage.require(
                !x.isEmpty() && !y.isEmpty() && whole.size() == 2 * Scalars.BYTES, "the pseudonym is malformed");
        return new Pseudonym(whole, x, y);
    }

    public boolean isReadableBy(FabricRules release) {
        return release.has(Change.STRICT_IDEMIX) ? isCanonical : !isShort || release.has(Change.V3_LIBRARIES);
    }

    /** Returns the two coordinates as Go writes them. */
    public ByteString coordinates() {
        return written.substring(1);
    }

    /** Returns whether a serialised NymSignature is this pseudonym's signature of a message. */
    public Outcome hasSigned(IssuerKey issuer, ByteString signature, ByteString message) {
        return Verdict.of(() -> WireMessage.read(SIGNATURE, signature))
                .accepted()
                .map(fields -> verifies(issuer, fields, message))
                .orElse(Outcome.FAILURE);
    }

    private Outcome verifies(IssuerKey issuer, Fields signature, ByteString message) {
        BigInteger challenge = Scalars.of(signature.bytes(PROOF_C));
        Point commitment = issuer.hSk
                .timesPlus(
                        Scalars.of(signature.bytes(PROOF_S_SK)),
                        issuer.hRand,
                        Scalars.of(signature.bytes(PROOF_S_R_NYM)))
                .minus(point.times(challenge));
        BigInteger nonce = Scalars.of(signature.bytes(NONCE));
        Predicate<Boolean> holds = isStrict -> challenge.equals(
                Scalars.challenge(nonce, LABEL, commitment.write(isStrict), written, issuer.hash(), message));
        return Outcome.of(holds, commitment)
                .strictlyIf(IntStream.rangeClosed(PROOF_C, NONCE)
                        .mapToObj(signature::bytes)
                        .allMatch(Scalars::isCanonical));
    }
}
