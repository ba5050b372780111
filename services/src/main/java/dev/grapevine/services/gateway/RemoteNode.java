package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MspId;
import java.util.List;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * A peer or an ordering node that the gateway calls.
 *
 * @param address {@code host:port} to dial
 * @param name how clients are told of it, usually the address
 * @param tlsRoots PEM certificates of the TLS authorities of its organisation, from the channel configuration
 */
record RemoteNode(String address, String name, MspId organisation, List<ByteString> tlsRoots) {
    RemoteNode {
        tlsRoots = List.copyOf(tlsRoots);
    }

    /** Its answer, or why there is none, for the client. */
    ErrorDetail detail(String message) {
        return ErrorDetail.newBuilder()
                .setAddress(name)
                .setMspId(organisation.name())
                .setMessage(message)
                .build();
    }
}
