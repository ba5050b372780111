package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Sha256;
import java.util.Collections;
import java.util.Map;

/**
 * The last good signatures that this process expects to meet again: its own endorsements, and those of its clients, which come back in blocks.
 * An entry says only that a key has signed a message, which no configuration changes. Whether the key's owner is a member is always asked anew.
 * Safe from any thread.
 *
 * <p>A client's signature is cached when it is verified. A policy's acceptance of a request is not enough for the cache, because a policy that
 * requires no signer would admit a bad signature. The peer caches its own signatures only after it has verified one of them against its
 * certificate.
 */
public final class KnownSignatures {
    /** Two megabytes: the signatures of some 4,000 transactions between proposal and block. */
    public static final int CAPACITY = 16_384;

    /** The key is the signature's hash code, so that an unknown signature costs no pass over its message. */
    private final Map<Integer, ByteString> digests = Collections.synchronizedMap(BoundedMap.ofLastPut(CAPACITY));

    KnownSignatures() {}

    /**
     * Notes a signature that is known to be good.
     *
     * @param signer a SHA-256 digest of all that decides about a signature: the certificate, and the hash family
     */
    public void add(ByteString signer, ByteString signature, ByteString message) {
        digests.put(signature.hashCode(), digest(signer, signature, message));
    }

    /** Whether exactly this signer, signature and message were {@linkplain #add added}, and are not forgotten yet. */
    public boolean contains(ByteString signer, ByteString signature, ByteString message) {
        ByteString digest = digests.get(signature.hashCode());
        return digest != null && digest.equals(digest(signer, signature, message));
    }

    /** The first two parts have a fixed length, so no bytes can move between signature and message. */
    private static ByteString digest(ByteString signer, ByteString signature, ByteString message) {
        return Sha256.of(signer, Sha256.of(signature), message);
    }
}
