package dev.grapevine.services.gateway.ordering;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.deliver.AddressOverride;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * The ordering nodes of a channel, as its configuration has them.
 *
 * @param needsQuorum whether a transaction is ordered only if enough nodes have it, because some may lie (BFT)
 */
record OrderingService(List<RemoteNode> nodes, boolean needsQuorum) {
    static final String NO_NODES = "no orderer nodes available";
    static final String NONE_ACCEPTED = "no orderers could successfully process transaction";
    private static final String NO_QUORUM =
            "insufficient number of orderers could successfully process transaction to satisfy quorum requirement";

    OrderingService {
        nodes = List.copyOf(nodes);
    }

    static OrderingService of(ChannelConfig config, List<AddressOverride> overrides) {
        Collection<OrdererSection.Organisation> organisations = config.orderer()
                .map(OrdererSection::organisations)
                .map(Map::values)
                .orElse(List.of());
        List<RemoteNode> nodes = new ArrayList<>();
        for (OrdererEndpoint endpoint : OrdererEndpoint.of(config)) {
            nodes.add(node(endpoint, overrides, organisations));
        }
        return new OrderingService(nodes.stream().distinct().toList(), needsQuorum(config));
    }

    static boolean needsQuorum(ChannelConfig config) {
        return config.orderer()
                .filter(section -> section.consensusType().equals("BFT"))
                .isPresent();
    }

    private static RemoteNode node(
            OrdererEndpoint endpoint,
            List<AddressOverride> overrides,
            Collection<OrdererSection.Organisation> organisations) {
        OrdererEndpoint dialled =
                AddressOverride.apply(overrides, List.of(endpoint)).get(0);
        MspId organisation = organisations.stream()
                .filter(each -> each.endpoints().contains(endpoint.address()))
                .findFirst()
                .or(() -> organisations.stream().findFirst())
                .map(each -> each.msp().id())
                .orElseThrow();
        String name = dialled.address().equals(endpoint.address())
                ? endpoint.address()
                : dialled.address() + " (mapped from " + endpoint.address() + ")";
        return new RemoteNode(dialled.address(), name, organisation, dialled.tlsRoots());
    }

    /** As many nodes as it takes for any two such groups to share an honest one. */
    int quorum() {
        int faulty = (nodes.size() - 1) / 3;
        return (nodes.size() + faulty + 2) / 2;
    }

    /** Returns Fabric's error for a transaction that too few orderers have accepted. */
    StatusRuntimeException failure(List<ErrorDetail> details) {
        return needsQuorum
                ? GatewayErrors.of(Code.UNAVAILABLE, NO_QUORUM, details)
                : Refusal.NO_ORDERER_ACCEPTED.mark(GatewayErrors.of(Code.UNAVAILABLE, NONE_ACCEPTED, details));
    }
}
