package dev.grapevine.services.gateway;

import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.ProposalGate.Proposed;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;

/**
 * Sends proposals to the peers that run chaincodes, this peer among them.
 *
 * @param patience for one answer of an endorser
 */
record ProposalCalls(RemoteCalls calls, LocalEndorser own, Duration patience, Executor executor) {
    /** An endorser that is behind is asked again after so long, then after twice as long. */
    private static final long FIRST_PAUSE_MILLIS = 10;
    /** After this pause the endorser's answer is taken, stale or not: half a second in all. */
    private static final long LAST_PAUSE_MILLIS = 320;

    /** Never fails; the answer says what went wrong. An endorser that is behind this peer gets a moment to catch up. */
    CompletableFuture<EndorserAnswer> ask(VisiblePeer endorser, Proposed proposed) {
        return own.is(endorser)
                ? own.ask(proposed.proposal(), Purpose.ENDORSEMENT)
                : ask(RemoteNode.of(endorser, proposed.channel().config()), proposed, FIRST_PAUSE_MILLIS);
    }

    private CompletableFuture<EndorserAnswer> ask(RemoteNode endorser, Proposed proposed, long pause) {
        return calls.ask(
                        endorser,
                        EndorserGrpc.getProcessProposalMethod(),
                        proposed.proposal().signed(),
                        patience)
                .handle((response, failure) -> EndorserAnswer.of(endorser, response, failure))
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
