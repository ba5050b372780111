package dev.grapevine.proto;

import com.google.protobuf.ByteString;

/** Answers whether a signature over a payload is that of one given identity. */
@FunctionalInterface
public interface PayloadVerifier {
    /** Whether {@code signature} is valid over exactly {@code payload}; false for anything malformed, never an exception. */
    boolean verify(ByteString signature, ByteString payload);

    /** Checks a signature by the SHA-256 digest of its payload; always false for an algorithm that needs the payload itself, as Ed25519 does. */
    default boolean verifyDigest(ByteString signature, ByteString digest) {
        return false;
    }
}
