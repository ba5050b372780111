package dev.grapevine.services.gateway;

import dev.grapevine.services.gateway.ProposalGate.Proposed;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;

/**
 * Sends proposals to the peers that run chaincodes, this one among them.
 *
 * @param patience for one answer of an endorser
 */
record ProposalCalls(RemoteCalls calls, OwnChaincodes own, Duration patience, Executor executor) {
    /** An endorser that is behind is asked again after so long, then after twice as long. */
    private static final long FIRST_PAUSE_MILLIS = 10;
    /** Its answer is taken as it is after this pause: half a second in all. */
    private static final long LAST_PAUSE_MILLIS = 320;

    /** Never fails; the answer says what went wrong. An endorser that has not yet committed what this node has gets a moment to. */
    CompletableFuture<EndorserAnswer> ask(RemoteNode endorser, Proposed proposed) {
        return endorser.equals(own.node()) ? own.ask(proposed.signed()) : ask(endorser, proposed, FIRST_PAUSE_MILLIS);
    }

    private CompletableFuture<EndorserAnswer> ask(RemoteNode endorser, Proposed proposed, long pause) {
        return calls.ask(endorser, EndorserGrpc.getProcessProposalMethod(), proposed.signed(), patience)
                .handle((response, failure) ->
                        failure == null ? EndorserAnswer.of(response) : EndorserAnswer.of(failure))
                .thenCompose(answer -> pause > LAST_PAUSE_MILLIS || !isStale(answer, proposed)
                        ? CompletableFuture.completedFuture(answer)
                        : after(pause).thenCompose(now -> ask(endorser, proposed, 2 * pause)));
    }

    private static boolean isStale(EndorserAnswer answer, Proposed proposed) {
        return proposed.stale()
                .filter(stale -> stale.areIn(answer.response().getPayload()))
                .isPresent();
    }

    private CompletableFuture<Void> after(long millis) {
        Executor inCall = Context.current().fixedContextExecutor(executor);
        return CompletableFuture.runAsync(
                () -> {}, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, inCall));
    }
}
