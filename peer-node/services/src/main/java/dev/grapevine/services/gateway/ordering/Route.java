package dev.grapevine.services.gateway.ordering;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/** One way in which one transaction can reach the ordering service. Its futures never fail. */
interface Route {
    /** The result of a check. */
    enum Reach {
        YES,
        /** A node responds, but only sending the transaction shows whether it leads to an orderer. */
        UNKNOWN,
        NO
    }

    /** Whether an orderer may have a copy that was not reported as accepted. */
    enum Arrival {
        EXCLUDED,
        /** A failure was reported that does not exclude it. */
        POSSIBLE,
        /** The response was lost, so the transaction's block is worth waiting for. */
        UNANSWERED
    }

    /** The result of a check. Its details say why orderers cannot be reached. */
    record Check(Reach reach, List<ErrorDetail> details) {}

    /** The result of one copy. Its details have the errors of the orderers that have not accepted it. */
    record Outcome(Broadcast.Result result, Arrival arrival, List<ErrorDetail> details) {}

    /** Whether the route's connections are established. They may have died silently. */
    boolean isConnected();

    /** Whether the route is connected, and its orderers have sent something to this peer within the given time. */
    boolean wasHeardWithin(Duration time);

    /** Tests the route without the transaction. It runs {@code stalled} if other routes should be tried meanwhile. */
    CompletableFuture<Check> check(Runnable stalled);

    /** Sends a copy of the transaction. It runs {@code stalled} if other routes should be tried meanwhile. */
    CompletableFuture<Outcome> send(Runnable stalled);

    /** Withdraws the copies that would outlive the client's call, because the transaction has been ordered in another way. */
    default void withdraw() {}
}
