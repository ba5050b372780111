package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;

/**
 * An X.509 AlgorithmIdentifier.
 *
 * @param parameters the encoded value that follows the object identifier; empty if there is none
 */
record AlgorithmId(String oid, ByteString parameters) {
    static final ByteString NULL = ByteString.fromHex("0500");

    /** Reads the content of the sequence in a certificate, and ignores what follows the parameters. */
    static AlgorithmId of(ByteString content) throws RefusedException {
        DerCursor in = new DerCursor(content);
        String oid = in.dottedIdentifier();
        return new AlgorithmId(oid, in.isAtEnd() ? ByteString.EMPTY : in.element());
    }

    boolean hasNoParameters() {
        return parameters.isEmpty() || parameters.equals(NULL);
    }
}
