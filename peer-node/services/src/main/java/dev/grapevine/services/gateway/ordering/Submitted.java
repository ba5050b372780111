package dev.grapevine.services.gateway.ordering;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;

/**
 * A transaction that a client has submitted, with what the gateway needs from its channel.
 *
 * @param commit begins to watch this peer's ledger for the transaction
 * @param siblings finds the peers that may relay it; empty if another peer has relayed it to this one
 */
record Submitted(
        SubmitRequest request,
        OrderingService service,
        Supplier<CompletableFuture<?>> commit,
        SecondCopy secondCopy,
        Optional<Supplier<CompletableFuture<List<Sibling>>>> siblings) {
    Envelope transaction() {
        return request.getPreparedTransaction();
    }

    String channel() {
        return request.getChannelId();
    }

    CompletableFuture<List<Sibling>> findSiblings() {
        return siblings.map(Supplier::get).orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }
}
