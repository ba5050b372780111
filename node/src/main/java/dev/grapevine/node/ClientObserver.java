package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Rejection;
import java.util.Optional;

/** Learns of the clients that a node could not serve. It is called on any thread, and must not throw. */
public interface ClientObserver {
    /**
     * Reports a connection that has sent bytes and has ended before it could carry a request. This must not block.
     *
     * @param port the server's port
     * @param failure the failure of the TLS handshake, if the server has seen one
     */
    void handshakeFailed(int port, Optional<Throwable> failure);

    /** Reports a request whose serialised identity is no valid member of the channel, or has not signed it. */
    void identityRefused(ByteString identity, Rejection why);
}
