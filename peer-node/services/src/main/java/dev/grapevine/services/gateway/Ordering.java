package dev.grapevine.services.gateway;

import io.grpc.Context;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;

/** Has a transaction accepted by as many ordering nodes as it takes. */
record Ordering(Broadcast broadcast, Connections connections) {
    private static final SubmitResponse ACCEPTED = SubmitResponse.getDefaultInstance();

    /**
     * Submits a transaction.
     *
     * @param commit begins to watch this peer's ledger for the transaction
     * @param secondCopy finds out whether a {@link SecondCopy} is allowed
     */
    CompletableFuture<SubmitResponse> order(
            OrderingService service,
            Envelope transaction,
            Supplier<CompletableFuture<?>> commit,
            Supplier<CompletableFuture<Boolean>> secondCopy) {
        if (service.nodes().isEmpty()) {
            throw GatewayErrors.of(Code.UNAVAILABLE, "no orderer nodes available");
        }
        if (service.needsQuorum()) {
            return new Quorum(service, commit).ask(transaction);
        }
        return new RaftSubmission(broadcast, connections, transaction, commit, secondCopy).start(service.nodes());
    }

    /** Connects to a BFT service ahead of a transaction, so that its copies reach all nodes at about the same time. */
    void prepare(OrderingService service) {
        service.nodes().forEach(broadcast::connect);
    }

    /**
     * The answers of all nodes, until there are enough of one kind. The leader may order a transaction before our copies have reached the
     * other nodes, which then refuse them as processed. They say the same of a transaction that they have dropped, so a quorum that needs
     * such refusals holds only once our ledger has the transaction. If it was new to no node, the client has submitted it twice and gets
     * Fabric's error. The ledger also decides if the quorum depends on responses that were lost.
     */
    private final class Quorum {
        private final OrderingService service;
        private final Supplier<CompletableFuture<?>> commit;
        private final CompletableFuture<SubmitResponse> answer = new CompletableFuture<>();
        private final List<ErrorDetail> details = new ArrayList<>();
        private int accepted;
        private int processed;
        private int unanswered;
        private boolean wasNew;
        private boolean awaitsCommit;

        Quorum(OrderingService service, Supplier<CompletableFuture<?>> commit) {
            this.service = service;
            this.commit = commit;
        }

        CompletableFuture<SubmitResponse> ask(Envelope transaction) {
            // The others are to get it even when the client has its answer.
            Context.ROOT.run(() -> service.nodes().forEach(node -> {
                CompletableFuture<Void> unused =
                        broadcast.send(node, transaction, () -> {}).thenAccept(this::count);
            }));
            return answer;
        }

        private synchronized void count(Broadcast.Outcome outcome) {
            if (outcome.accepted()) {
                accepted++;
            } else {
                details.add(outcome.detail());
            }
            processed += outcome.result() == Broadcast.Result.PROCESSED ? 1 : 0;
            unanswered += outcome.result() == Broadcast.Result.FAILED && outcome.unanswered() ? 1 : 0;
            wasNew |= outcome.result() == Broadcast.Result.TAKEN || outcome.unanswered();
            int nodes = service.nodes().size();
            if (accepted >= service.quorum()) {
                answer.complete(ACCEPTED);
            } else if (wasNew && accepted + processed + unanswered >= service.quorum()) {
                awaitCommit();
            } else if (details.size() - processed - unanswered > nodes - service.quorum()
                    || accepted + details.size() == nodes) {
                refuse();
            }
        }

        private void awaitCommit() {
            if (awaitsCommit) {
                return;
            }
            awaitsCommit = true;
            CompletableFuture<?> committed = commit.get();
            CompletableFuture<?> unused = committed
                    .orTimeout(broadcast.patience().toNanos(), TimeUnit.NANOSECONDS)
                    .whenComplete((status, failure) -> {
                        if (failure == null) {
                            answer.complete(ACCEPTED);
                        } else {
                            refuse();
                        }
                    });
            unused = answer.whenComplete((response, failure) -> committed.cancel(false));
        }

        private synchronized void refuse() {
            answer.completeExceptionally(GatewayErrors.of(
                    Code.UNAVAILABLE,
                    "insufficient number of orderers could successfully process transaction to satisfy quorum"
                            + " requirement",
                    details));
        }
    }
}
