package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A private key outside this process, such as in an HSM. Its signatures take time and can fail. Safe from any thread. */
public interface RemoteKey {
    /**
     * Requests a signature without waiting.
     *
     * @param urgent whether other peers wait for it, so that it must not queue behind endorsements
     * @return completes within a bounded time, with a signature that has been verified or with the reason why there is none
     */
    CompletableFuture<ByteString> sign(ByteString payload, boolean urgent);

    /** The reason why the last signature failed; empty if it succeeded. */
    Optional<String> outage();
}
