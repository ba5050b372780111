package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.math.BigInteger;
import org.apache.milagro.amcl.FP256BN.BIG;
import org.apache.milagro.amcl.FP256BN.ROM;
import org.bouncycastle.util.BigIntegers;

/** The numbers that multiply points. They are read with any length, and are reduced only where they are used. */
final class Scalars {
    /** The length of a written scalar or coordinate. */
    static final int BYTES = 32;

    static final BigInteger ORDER = of(new BIG(ROM.CURVE_Order));

    private Scalars() {}

    static BigInteger of(ByteString bytes) {
        return new BigInteger(1, bytes.toByteArray());
    }

    static BigInteger of(BIG number) {
        byte[] bytes = new byte[BYTES];
        number.toBytes(bytes);
        return new BigInteger(1, bytes);
    }

    /** Whether these are 32 bytes for a number below the order, which is the only form that strict releases read. */
    static boolean isCanonical(ByteString bytes) {
        return bytes.size() == BYTES && of(bytes).compareTo(ORDER) < 0;
    }

    static BigInteger hash(ByteString... parts) {
        return of(Sha256.of(parts)).mod(ORDER);
    }

    /** Returns the challenge of a proof, which covers a transcript and the prover's nonce. */
    static BigInteger challenge(BigInteger nonce, ByteString... transcript) {
        return hash(write(hash(transcript)), write(nonce));
    }

    /** Go reduces only numbers above the order, so the order itself is not written as 0. */
    static ByteString write(BigInteger scalar) {
        return padded(scalar.compareTo(ORDER) > 0 ? scalar.mod(ORDER) : scalar);
    }

    static ByteString padded(BigInteger number) {
        return ByteString.copyFrom(BigIntegers.asUnsignedByteArray(BYTES, number));
    }

    static BIG toMilagro(BigInteger scalar) {
        return BIG.fromBytes(write(scalar).toByteArray());
    }
}
