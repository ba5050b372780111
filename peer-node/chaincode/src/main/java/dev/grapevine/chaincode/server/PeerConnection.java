package dev.grapevine.chaincode.server;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Endpoint;
import java.util.Optional;

/**
 * A launched chaincode needs these settings to reach its peer.
 *
 * @param mspId the organisation of the peer
 * @param tls empty if the peer runs without TLS
 */
public record PeerConnection(Endpoint address, String mspId, Optional<Tls> tls) {
    /** The certificate and key for one launch, and the CA of the server, all in PEM. */
    public record Tls(ByteString certificate, ByteString key, ByteString ca) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return "mutual TLS";
        }
    }
}
