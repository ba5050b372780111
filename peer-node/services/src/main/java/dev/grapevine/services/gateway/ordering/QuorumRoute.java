package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.ClientDeadline;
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
 * <p>Once a quorum has accepted, the gateway cancels its call to a stalled orderer. An orderer that admits no stream is asked again, and counts as
 * stalled after as long as a silent one.
 */
final class QuorumRoute implements Route {
    private static final Duration CROWDED_UNTIL_STALLED = Duration.ofMillis(1500);

    /** The pause before a crowded orderer is asked again is random, so that a burst does not return as a burst. */
    private static final int SHORTEST_PAUSE_MILLIS = 50;

    private static final int LONGEST_PAUSE_MILLIS = 250;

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
        Duration limit = ClientDeadline.spare(broadcast.patience());
        copies.run(() -> service.nodes().forEach(node -> {
            CompletableFuture<Boolean> inTime = new CompletableFuture<>();
            awaited.add(inTime.thenAccept(responded -> prompt.vote(node, responded)));
            CompletableFuture<Void> unused = new Delivery(node, () -> inTime.complete(false), limit)
                    .start()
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

    /** The way of the transaction to one orderer. */
    private final class Delivery {
        private final RemoteNode node;
        private final Runnable stalled;
        private final Duration limit;
        private final long began = broadcast.clock().nanoTime();

        /** @param limit the time after which a crowded orderer is not asked again */
        Delivery(RemoteNode node, Runnable stalled, Duration limit) {
            this.node = node;
            this.stalled = stalled;
            this.limit = limit;
        }

        /** A connection that has broken since its last use is made anew. */
        CompletableFuture<Broadcast.Outcome> start() {
            return untilAdmitted().thenCompose(first -> {
                if (first.result() != Result.BROKEN) {
                    return CompletableFuture.completedFuture(first);
                }
                return submitted
                        .secondCopy()
                        .permits(first.unanswered())
                        .thenComposeAsync(
                                permitted -> permitted
                                        ? untilAdmitted().thenApply(first::followedBy)
                                        : CompletableFuture.completedFuture(first),
                                copies.fixedContextExecutor(Runnable::run));
            });
        }

        private CompletableFuture<Broadcast.Outcome> untilAdmitted() {
            return broadcast
                    .send(node, submitted.transaction(), stalled)
                    .thenComposeAsync(this::repeatIfCrowded, copies.fixedContextExecutor(Runnable::run));
        }

        private CompletableFuture<Broadcast.Outcome> repeatIfCrowded(Broadcast.Outcome sent) {
            Duration waited = broadcast.clock().since(began);
            if (sent.result() != Result.CROWDED || waited.compareTo(limit) >= 0) {
                return CompletableFuture.completedFuture(sent);
            }
            if (waited.compareTo(CROWDED_UNTIL_STALLED) >= 0) {
                stalled.run();
            }
            int pause = broadcast.clock().random().nextInt(SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
            return broadcast
                    .after(Duration.ofMillis(pause))
                    .thenComposeAsync(due -> untilAdmitted(), copies.fixedContextExecutor(Runnable::run));
        }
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
