package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.idemix.WireMessage.Shape;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Verdict;
import java.math.BigInteger;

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

    private Pseudonym(Point point) {
        this.point = point;
        this.written = point.write();
    }

    /** Reads a pseudonym. Go joins the two fields and halves the result, and v3.1 puts the byte 4 before a result that is one byte short. */
    public static Pseudonym read(ByteString x, ByteString y) throws RefusedException {
        ByteString joined = x.concat(y);
        ByteString whole = joined.size() == 2 * Scalars.BYTES ? joined : Point.UNCOMPRESSED.concat(joined);
        WireMessage.require(
                !x.isEmpty() && !y.isEmpty() && whole.size() == 2 * Scalars.BYTES, "the pseudonym is malformed");
        return new Pseudonym(Point.of(whole));
    }

    /** Returns the two coordinates as Go writes them. */
    public ByteString coordinates() {
        return written.substring(1);
    }

    /** Returns whether a serialised NymSignature is this pseudonym's signature of a message. */
    public boolean hasSigned(IssuerKey issuer, ByteString signature, ByteString message) {
        return Verdict.of(() -> WireMessage.read(SIGNATURE, signature))
                .accepted()
                .filter(fields -> verifies(issuer, fields, message))
                .isPresent();
    }

    private boolean verifies(IssuerKey issuer, Fields signature, ByteString message) {
        BigInteger challenge = Scalars.of(signature.bytes(PROOF_C));
        Point commitment = issuer.hSk
                .timesPlus(
                        Scalars.of(signature.bytes(PROOF_S_SK)),
                        issuer.hRand,
                        Scalars.of(signature.bytes(PROOF_S_R_NYM)))
                .minus(point.times(challenge));
        return challenge.equals(Scalars.challenge(
                Scalars.of(signature.bytes(NONCE)), LABEL, commitment.write(), written, issuer.hash(), message));
    }
}
