package dev.grapevine.services.gateway;

import io.grpc.Context;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;

/** Has a transaction accepted by as many ordering nodes as it takes. */
record Ordering(Broadcast broadcast, RecentFailures failures) {
    private static final SubmitResponse ACCEPTED = SubmitResponse.getDefaultInstance();

    CompletableFuture<SubmitResponse> order(OrderingService service, Envelope transaction) {
        if (service.nodes().isEmpty()) {
            throw GatewayErrors.of(Code.UNAVAILABLE, "no orderer nodes available");
        }
        if (service.needsQuorum()) {
            return new Quorum(service).ask(transaction);
        }
        List<RemoteNode> nodes = new ArrayList<>(service.nodes());
        Collections.shuffle(nodes);
        return ask(failures.last(nodes, RemoteNode::address), 0, transaction, new ArrayList<>());
    }

    /** Connects to a BFT service ahead of a transaction, so that its copies reach all nodes at about the same time. */
    void prepare(OrderingService service) {
        if (service.needsQuorum()) {
            service.nodes().forEach(broadcast::connect);
        }
    }

    /** Asks one node, and the next one if that cannot take it. */
    private CompletableFuture<SubmitResponse> ask(
            List<RemoteNode> nodes, int next, Envelope transaction, List<ErrorDetail> details) {
        if (next == nodes.size()) {
            throw GatewayErrors.of(Code.UNAVAILABLE, "no orderers could successfully process transaction", details);
        }
        return broadcast.send(nodes.get(next), transaction).thenCompose(outcome -> {
            if (outcome.accepted()) {
                return CompletableFuture.completedFuture(ACCEPTED);
            }
            if (outcome.result() == Broadcast.Result.REFUSED) {
                throw GatewayErrors.of(Code.ABORTED, outcome.detail().getMessage());
            }
            details.add(outcome.detail());
            return ask(nodes, next + 1, transaction, details);
        });
    }

    /**
     * The answers of all nodes, until there are enough of one kind. The leader may order a transaction before our copies have reached the
     * other nodes, which then refuse them as processed. Such a node counts for the quorum if the transaction was new to another node; if it
     * was new to none, the client has submitted it twice and gets Fabric's error.
     */
    private final class Quorum {
        private final OrderingService service;
        private final CompletableFuture<SubmitResponse> answer = new CompletableFuture<>();
        private final List<ErrorDetail> details = new ArrayList<>();
        private int accepted;
        private int ordered;
        private boolean wasNew;

        Quorum(OrderingService service) {
            this.service = service;
        }

        CompletableFuture<SubmitResponse> ask(Envelope transaction) {
            // The others are to get it even when the client has its answer.
            Context.ROOT.run(() -> service.nodes().forEach(node -> {
                CompletableFuture<Void> unused =
                        broadcast.send(node, transaction).thenAccept(this::count);
            }));
            return answer;
        }

        private synchronized void count(Broadcast.Outcome outcome) {
            if (outcome.accepted()) {
                accepted++;
            } else {
                details.add(outcome.detail());
            }
            ordered += outcome.result() == Broadcast.Result.ORDERED ? 1 : 0;
            wasNew |= outcome.result() == Broadcast.Result.TAKEN;
            int nodes = service.nodes().size();
            if (accepted + (wasNew ? ordered : 0) >= service.quorum()) {
                answer.complete(ACCEPTED);
            } else if (details.size() - ordered > nodes - service.quorum() || accepted + details.size() == nodes) {
                answer.completeExceptionally(GatewayErrors.of(
                        Code.UNAVAILABLE,
                        "insufficient number of orderers could successfully process transaction to satisfy quorum"
                                + " requirement",
                        details));
            }
        }
    }
}
