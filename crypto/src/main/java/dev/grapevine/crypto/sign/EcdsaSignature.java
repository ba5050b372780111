package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Verdict;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The two numbers of an ECDSA signature. Of the two values of s that verify, Fabric knows only the lower one, so that
 * nobody can turn a signature into another.
 */
public record EcdsaSignature(BigInteger r, BigInteger s) {
    /** A tag and a length of one byte, for the sequence and for each number: no signature has less. */
    private static final int SHORT_HEADERS_BYTES = 6;

    /**
     * Reads the DER form as strictly and as leniently as Fabric does: minimal lengths and integers, both positive; what
     * follows the two numbers, or the sequence, is ignored. Empty if it is anything else.
     */
    public static Optional<EcdsaSignature> parse(ByteString der) {
        return Verdict.of(() -> {
                    DerCursor numbers = new DerCursor(der).enter(DerCursor.SEQUENCE);
                    BigInteger r = new BigInteger(numbers.integer().toByteArray());
                    return new EcdsaSignature(
                            r, new BigInteger(numbers.integer().toByteArray()));
                })
                .accepted()
                .filter(signature -> signature.r.signum() > 0 && signature.s.signum() > 0);
    }

    /** Whether s is at most half the order of the curve's group. */
    public boolean isLowS(BigInteger order) {
        return s.compareTo(order.shiftRight(1)) <= 0;
    }

    /** This signature, or its twin with the low s. */
    public EcdsaSignature withLowS(BigInteger order) {
        return isLowS(order) ? this : new EcdsaSignature(r, order.subtract(s));
    }

    /** The canonical DER form. */
    public ByteString toDer() {
        return DerCursor.value(DerCursor.SEQUENCE, integer(r).concat(integer(s)));
    }

    /** The canonical form, given the bytes that this signature was parsed from: nearly always those bytes, unless something follows the numbers. */
    ByteString toDer(ByteString parsed) {
        return parsed.size() == SHORT_HEADERS_BYTES + sizeOf(r) + sizeOf(s) ? parsed : toDer();
    }

    private static int sizeOf(BigInteger number) {
        return number.bitLength() / Byte.SIZE + 1;
    }

    private static ByteString integer(BigInteger number) {
        return DerCursor.value(DerCursor.INTEGER, ByteString.copyFrom(number.toByteArray()));
    }
}
