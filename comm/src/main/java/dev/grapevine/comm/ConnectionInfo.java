package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;

/**
 * The peer at the other end of a connection, as the handshake has authenticated it.
 *
 * @param identity the serialised {@code msp.SerializedIdentity}
 * @param mspId the peer's organisation
 * @param authPayload the payload of the peer's ConnEstablish message. Channel policies are evaluated against it and
 *     {@code authSignature} while the connection lasts
 * @param revision the revision of Grapevine's extensions that the peer supports, or 0 for a Go peer
 * @param remoteAddress the peer's address, for logs
 */
@PublicApi
public record ConnectionInfo(
        PkiId pkiId,
        ByteString identity,
        MspId mspId,
        ByteString authPayload,
        ByteString authSignature,
        int revision,
        String remoteAddress) {
    @Override
    public String toString() {
        return pkiId + "@" + remoteAddress;
    }
}
