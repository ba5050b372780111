package dev.grapevine.services.gateway;

import dev.grapevine.base.time.Backoff;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.comm.grpc.HealthCheck;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import dev.grapevine.services.gateway.failover.Attempts;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;

/**
 * Sends proposals to the peers that run chaincodes, this peer among them.
 *
 * @param patience for one answer of an endorser
 */
record ProposalCalls(RemoteCalls calls, LocalEndorser own, Duration patience, Executor executor) {
    /** The waits for an endorser that is behind. After the last one, its response is accepted even if it is stale. */
    private static final Backoff CATCH_UP = Backoff.doubling(Duration.ofMillis(10), Duration.ofMillis(320));

    private static final int MAX_WAITS = 6;

    GatewayClock clock() {
        return calls.connections().clock();
    }

    /**
     * Never fails; the answer says what went wrong. An endorser that is behind this peer gets a moment to catch up.
     *
     * @param stalled run if another endorser should be tried meanwhile
     */
    CompletableFuture<EndorserAnswer> ask(VisiblePeer endorser, Proposed proposed, Runnable stalled) {
        return own.is(endorser)
                ? own.ask(proposed.proposal(), Purpose.ENDORSEMENT)
                : CallTimes.measure(
                        "endorser",
                        endorser.address(),
                        () -> ask(RemoteNode.of(endorser, proposed.channel().config()), proposed, stalled, 0));
    }

    private CompletableFuture<EndorserAnswer> ask(RemoteNode endorser, Proposed proposed, Runnable stalled, int waits) {
        long sentAt = clock().nanoTime();
        Metadata received = new Metadata();
        return calls.ask(
                        endorser,
                        EndorserGrpc.getProcessProposalMethod(),
                        proposed.proposal().signed(),
                        patience,
                        stalled,
                        received)
                .handle((response, failure) -> {
                    if (response != null || HealthCheck.isResponse(Status.fromThrowable(failure))) {
                        calls.connections().times().note(endorser, sentAt);
                    }
                    return EndorserAnswer.of(endorser, response, failure, received);
                })
                .thenCompose(answer -> waits == MAX_WAITS || !isStale(answer, proposed)
                        ? CompletableFuture.completedFuture(answer)
                        : clock().after(CATCH_UP.after(waits + 1), executor)
                                .thenCompose(now -> ask(endorser, proposed, stalled, waits + 1)));
    }

    private static boolean isStale(EndorserAnswer answer, Proposed proposed) {
        return proposed.stale()
                .filter(stale -> stale.areIn(answer.response().getPayload()))
                .isPresent();
    }

    /** Asks one endorser after the other, as {@link Attempts#first} does. */
    <R> CompletableFuture<Optional<R>> askInTurn(
            List<VisiblePeer> endorsers,
            Proposed proposed,
            BiFunction<VisiblePeer, EndorserAnswer, Optional<R>> accept) {
        return Attempts.first(endorsers, (endorser, stalled) -> ask(endorser, proposed, stalled), accept);
    }
}
