package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.state.OrdererEndpoint;
import java.util.List;

/**
 * An entry of {@code peer.deliveryclient.addressOverrides}, which replaces an orderer's address and TLS CAs.
 *
 * @param from the {@code host:port} in the channel configuration
 * @param to the {@code host:port} to dial instead
 * @param tlsRoots the PEM certificates of the CAs to trust there
 */
public record AddressOverride(String from, String to, List<ByteString> tlsRoots) {
    public AddressOverride {
        tlsRoots = List.copyOf(tlsRoots);
    }

    /** The endpoints as they are to be dialled. Of several overrides of one address, the last applies, as in Fabric. */
    public static List<OrdererEndpoint> apply(List<AddressOverride> overrides, List<OrdererEndpoint> endpoints) {
        if (overrides.isEmpty()) {
            return endpoints;
        }
        return endpoints.stream().map(endpoint -> replace(overrides, endpoint)).toList();
    }

    private static OrdererEndpoint replace(List<AddressOverride> overrides, OrdererEndpoint endpoint) {
        return overrides.stream()
                .filter(override -> override.from.equals(endpoint.address()))
                .reduce((earlier, later) -> later)
                .map(override -> new OrdererEndpoint(override.to, override.tlsRoots))
                .orElse(endpoint);
    }
}
