package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.gateway.ordering.Broadcast.Result;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * The route to a BFT service. All orderers get the transaction, which counts as one copy, and a quorum must accept it.
 *
 * <p>A transaction can be ordered before the gateway has reached all orderers. If one orderer has accepted it and
 * others have already processed it, the submit succeeds once the transaction reaches this peer's ledger, within {@code
 * peer.gateway.broadcastTimeout}.
 *
 * <p>Once a quorum has accepted, the gateway cancels its call to a stalled orderer.
 */
final class QuorumRoute implements Route {
    private final Broadcast broadcast;
    private final OrdererChecks checks;
    private final Submitted submitted;
    private final OrderingService service;

    /** The remaining orderers must get the transaction even when the client has its response, unless they have stalled. */
    private final Context.CancellableContext copies =
            CallTimes.current().in(Context.ROOT).withCancellation();

    QuorumRoute(Broadcast broadcast, OrdererChecks checks, Submitted submitted) {
        this.broadcast = broadcast;
        this.checks = checks;
        this.submitted = submitted;
        this.service = submitted.service();
    }

    @Override
    public boolean isConnected() {
        return service.nodes().stream().filter(checks::isConnected).count() >= service.quorum();
    }

    @Override
    public boolean wasHeardWithin(Duration time) {
        return service.nodes().stream()
                        .filter(node -> checks.wasHeardWithin(node, time))
                        .count()
                >= service.quorum();
    }

    @Override
    public CompletableFuture<Route.Check> check(Runnable stalled) {
        Tally prompt = Tally.onShortfall(service, stalled);
        Tally reached = new Tally(service);
        List<ErrorDetail> details = new CopyOnWriteArrayList<>();
        for (RemoteNode node : service.nodes()) {
            CompletableFuture<Void> unused = checks.check(node, () -> prompt.vote(node, false))
                    .thenAccept(check -> {
                        details.addAll(check.details());
                        reached.vote(node, check.reach() != Reach.NO);
                        prompt.vote(node, check.reach() != Reach.NO);
                    });
        }
        return reached.enough()
                .thenApply(enough -> enough
                        ? new Route.Check(Reach.YES, List.of())
                        : new Route.Check(Reach.NO, List.copyOf(details)));
    }

    @Override
    public CompletableFuture<Outcome> send(Runnable stalled) {
        Tally prompt = Tally.onShortfall(service, stalled);
        Responses responses = new Responses();
        List<CompletableFuture<?>> awaited = new ArrayList<>(List.of(responses.outcome));
        copies.run(() -> service.nodes().forEach(node -> {
            CompletableFuture<Boolean> inTime = new CompletableFuture<>();
            awaited.add(inTime.thenAccept(responded -> prompt.vote(node, responded)));
            CompletableFuture<Void> unused = sendTo(node, () -> inTime.complete(false))
                    .thenAccept(sent -> {
                        responses.count(sent);
                        inTime.complete(!sent.hasFailed());
                    });
        }));
        // Orderers remember only recent transactions, so a copy that waits for a silent one could be ordered again.
        CompletableFuture<Void> unused = CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new))
                .thenRun(this::withdraw);
        return responses.outcome;
    }

    @Override
    public void withdraw() {
        copies.close();
    }

    /** A connection that has broken since its last use is made anew. */
    private CompletableFuture<Broadcast.Outcome> sendTo(RemoteNode node, Runnable stalled) {
        return broadcast.send(node, submitted.transaction(), stalled).thenCompose(first -> {
            if (first.result() != Result.BROKEN) {
                return CompletableFuture.completedFuture(first);
            }
            return submitted
                    .secondCopy()
                    .permits(first.unanswered())
                    .thenComposeAsync(
                            permitted -> permitted
                                    ? broadcast
                                            .send(node, submitted.transaction(), stalled)
                                            .thenApply(first::followedBy)
                                    : CompletableFuture.completedFuture(first),
                            copies.fixedContextExecutor(Runnable::run));
        });
    }

    /**
     * The responses of all nodes, until there are enough of one kind. The leader may order a transaction before our copies have reached the
     * other nodes, which then refuse them as processed. They say the same of a transaction that they have dropped, so a quorum that needs
     * such refusals holds only once our ledger has the transaction. If it was new to no node, the client has submitted it twice and gets
     * Fabric's error. The ledger also decides if the quorum depends on responses that were lost.
     */
    private final class Responses {
        private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        private final List<ErrorDetail> details = new ArrayList<>();
        private int accepted;
        private int processed;
        private int failed;
        private int unanswered;
        private boolean wasNew;
        private boolean awaitsCommit;

        synchronized void count(Broadcast.Outcome sent) {
            if (sent.accepted()) {
                accepted++;
            } else {
                details.add(sent.detail());
            }
            processed += sent.result() == Result.PROCESSED ? 1 : 0;
            failed += sent.hasFailed() ? 1 : 0;
            unanswered += sent.hasFailed() && sent.unanswered() ? 1 : 0;
            wasNew |= sent.result() == Result.TAKEN || sent.unanswered();
            int nodes = service.nodes().size();
            if (accepted >= service.quorum()) {
                end(Result.TAKEN);
            } else if (wasNew && accepted + processed + unanswered >= service.quorum()) {
                awaitCommit();
            } else if (details.size() - processed - unanswered > nodes - service.quorum()
                    || accepted + details.size() == nodes) {
                // Another peer can do better only with the orderers that this peer has not reached.
                end(details.size() - failed > nodes - service.quorum() ? Result.REFUSED : Result.FAILED);
            }
        }

        private void awaitCommit() {
            if (awaitsCommit) {
                return;
            }
            awaitsCommit = true;
            CompletableFuture<?> committed = submitted.commit().get();
            CompletableFuture<?> unused = broadcast
                    .clock()
                    .orTimeout(committed, broadcast.patience())
                    .whenComplete((status, failure) -> end(failure == null ? Result.TAKEN : Result.REFUSED));
            unused = outcome.whenComplete((ended, failure) -> committed.cancel(false));
        }

        private synchronized void end(Result result) {
            outcome.complete(new Outcome(result, Arrival.POSSIBLE, List.copyOf(details)));
        }
    }
}
