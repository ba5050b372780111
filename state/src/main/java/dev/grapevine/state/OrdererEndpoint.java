package dev.grapevine.state;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import java.util.ArrayList;
import java.util.List;

/**
 * Where an ordering node listens and whom to trust there.
 *
 * @param address {@code host:port}
 * @param tlsRoots PEM certificates of the TLS authorities of its organisation, from the channel configuration
 */
public record OrdererEndpoint(String address, List<ByteString> tlsRoots) {
    public OrdererEndpoint {
        tlsRoots = List.copyOf(tlsRoots);
    }

    @Override
    public String toString() {
        return address;
    }

    /**
     * The ordering nodes of a channel: the endpoints of the orderer organisations, each trusted by its own TLS authorities; only if
     * none of them names any, the channel's global addresses, trusted by those of all of them.
     */
    public static List<OrdererEndpoint> of(ChannelConfig config) {
        List<OrdererSection.Organisation> organisations = new ArrayList<>();
        config.orderer().map(OrdererSection::organisations).ifPresent(all -> organisations.addAll(all.values()));
        List<OrdererEndpoint> endpoints = new ArrayList<>();
        List<ByteString> everybody = new ArrayList<>();
        for (OrdererSection.Organisation organisation : organisations) {
            List<ByteString> roots = organisation.msp().tlsAuthorityPems();
            everybody.addAll(roots);
            organisation.endpoints().forEach(address -> endpoints.add(new OrdererEndpoint(address, roots)));
        }
        if (endpoints.isEmpty()) {
            config.ordererAddresses().forEach(address -> endpoints.add(new OrdererEndpoint(address, everybody)));
        }
        return endpoints;
    }
}
