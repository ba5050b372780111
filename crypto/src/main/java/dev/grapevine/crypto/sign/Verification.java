package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;

/**
 * How a provider is asked whether a signature is good.
 *
 * @param takesDigest whether the algorithm is given the SHA-256 digest of the signed payload, instead of the payload
 */
record Verification(Algorithm algorithm, boolean takesDigest) {
    private static final String ECDSA_OF_DIGEST = "NONEwithECDSA";

    /** The algorithm reads the whole payload. */
    static Verification of(Algorithm algorithm) {
        return new Verification(algorithm, false);
    }

    /**
     * Java computes the digest if the provider accepts one. Java uses the processor's instructions for SHA-256, which Bouncy Castle does not, and reads
     * the payload in place, where a native provider would copy it.
     */
    static Verification ofEcdsaWithSha256(Provider provider) {
        return provider.getService("Signature", ECDSA_OF_DIGEST) == null
                ? of(new Algorithm("SHA256withECDSA", provider))
                : new Verification(new Algorithm(ECDSA_OF_DIGEST, provider), true);
    }

    ByteString input(ByteString payload) {
        return takesDigest ? Sha256.of(payload) : payload;
    }

    /** @param input the result of {@link #input} for the signed payload */
    boolean isGood(PublicKey key, ByteString signature, ByteString input) {
        Signature engine = algorithm.engine();
        try {
            engine.initVerify(key);
            for (ByteBuffer part : input.asReadOnlyByteBufferList()) {
                engine.update(part);
            }
            return engine.verify(signature.toByteArray());
        } catch (GeneralSecurityException e) {
            // A signature that a provider cannot make sense of (an s beyond the order, say) is none of this key.
            return false;
        }
    }
}
