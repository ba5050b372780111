package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.RecentFailures;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;

/** Knows the routes to the ordering service, and starts a {@link Submission} for each transaction. Safe from any thread. */
final class Ordering {
    private final Broadcast broadcast;
    private final Connections connections;
    private final OrdererChecks checks;
    private final Detours detours;

    Ordering(Broadcast broadcast, Connections connections) {
        this.broadcast = broadcast;
        this.connections = connections;
        this.checks = new OrdererChecks(connections, broadcast.patience());
        this.detours = new Detours(checks, connections.clock());
    }

    CompletableFuture<SubmitResponse> order(Submitted submitted) {
        if (submitted.service().nodes().isEmpty()) {
            throw Refusal.NO_ORDERERS.mark(GatewayErrors.of(Code.UNAVAILABLE, OrderingService.NO_NODES));
        }
        List<Route> routes = new ArrayList<>();
        detours.of(submitted).ifPresent(sibling -> routes.add(through(sibling, submitted)));
        if (submitted.service().needsQuorum()) {
            routes.add(new QuorumRoute(broadcast, checks, submitted));
        } else {
            RecentFailures failures = connections.failures();
            List<RemoteNode> nodes = failures.last(
                    nearestFirst(submitted.service().nodes(), RemoteNode::address),
                    node -> RecentFailures.inChannel(node, submitted.channel()));
            // Another refusal costs a round trip, but a dead orderer costs a stall.
            failures.last(nodes, RemoteNode::address)
                    .forEach(node -> routes.add(new OrdererRoute(broadcast, checks, node, submitted)));
        }
        return new Submission(
                        submitted,
                        new RouteTable(routes),
                        () -> relays(submitted),
                        detours,
                        broadcast.patience(),
                        connections.executor(),
                        connections.clock())
                .start();
    }

    /** Connects to a BFT service ahead of a transaction, so that its copies reach all nodes at about the same time. */
    void prepare(OrderingService service) {
        service.nodes().forEach(checks::connect);
    }

    /** Tells whether this peer has a route of its own. */
    CompletableFuture<Boolean> reaches(OrderingService service) {
        return checks.reaches(service);
    }

    Duration roundTrip(OrderingService service) {
        return connections.times().farthest(service.nodes());
    }

    private CompletableFuture<List<Route>> relays(Submitted submitted) {
        Function<Sibling, String> address = sibling -> sibling.node().address();
        return submitted
                .findSiblings()
                .thenApply(found -> connections.failures().last(nearestFirst(found, address), address).stream()
                        .map(sibling -> through(sibling, submitted))
                        .toList());
    }

    private Route through(Sibling sibling, Submitted submitted) {
        int orderers = submitted.service().nodes().size();
        return new SiblingRoute(connections, sibling, submitted.request(), orderers, broadcast.patience());
    }

    private <T> List<T> nearestFirst(List<T> nodes, Function<T, String> address) {
        List<T> sorted = new ArrayList<>(nodes);
        connections.times().sort(sorted, address);
        return sorted;
    }
}
