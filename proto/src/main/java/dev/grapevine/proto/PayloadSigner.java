package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Signs with the key of this peer's enrolment certificate: ECDSA over SHA-256 of the payload, DER, low S. */
@FunctionalInterface
public interface PayloadSigner {
    /** The signature over exactly these bytes. This call waits for a {@link #remoteKey}, so the event loop and the pools use {@link #signAsync}. */
    ByteString sign(ByteString payload);

    /** The key, if it is outside this process. */
    default Optional<RemoteKey> remoteKey() {
        return Optional.empty();
    }

    /** Signs without waiting. A key in memory signs on the calling thread, because that is cheaper than a switch of threads. */
    default CompletableFuture<ByteString> signAsync(ByteString payload) {
        return signAsync(payload, true);
    }

    /** As the other. An application's messages and data are not urgent: they may be many, and must not delay the protocol's own. */
    default CompletableFuture<ByteString> signAsync(ByteString payload, boolean urgent) {
        Optional<RemoteKey> remote = remoteKey();
        return remote.isPresent()
                ? remote.get().sign(payload, urgent)
                : CompletableFuture.completedFuture(sign(payload));
    }
}
