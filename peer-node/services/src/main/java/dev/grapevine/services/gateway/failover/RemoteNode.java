package dev.grapevine.services.gateway.failover;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.VisiblePeer;
import java.util.List;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * A peer or an ordering node that the gateway calls.
 *
 * @param address {@code host:port} to dial
 * @param name how clients are told of it, usually the address
 * @param tlsRoots PEM certificates of the TLS authorities of its organisation, from the channel configuration
 */
public record RemoteNode(String address, String name, MspId organisation, List<ByteString> tlsRoots) {
    public RemoteNode {
        tlsRoots = List.copyOf(tlsRoots);
    }

    /** Another peer of a channel, trusted by the TLS authorities of its organisation there. */
    public static RemoteNode of(VisiblePeer peer, ChannelConfig config) {
        List<ByteString> roots = config.application()
                .organisation(peer.organisation())
                .map(its -> its.msp().tlsAuthorityPems())
                .orElse(List.of());
        return new RemoteNode(peer.address(), peer.address(), peer.organisation(), roots);
    }

    /** What the node has answered, or why it has not, for the client. */
    public ErrorDetail detail(String message) {
        return ErrorDetail.newBuilder()
                .setAddress(name)
                .setMspId(organisation.name())
                .setMessage(message)
                .build();
    }
}
