package dev.grapevine.crypto.policy;

import com.google.protobuf.ByteString;

/**
 * A signature with what it claims.
 *
 * @param identity the serialised msp.SerializedIdentity of the signer
 * @param data the bytes that are signed
 * @param signature the signature over them
 * @param isDigest whether {@code data} is only the SHA-256 digest of the signed bytes, which are too many for the heap. Only the policies of the
 *     local MSP accept that
 */
public record SignedData(ByteString identity, ByteString data, ByteString signature, boolean isDigest) {
    public SignedData(ByteString identity, ByteString data, ByteString signature) {
        this(identity, data, signature, false);
    }
}
