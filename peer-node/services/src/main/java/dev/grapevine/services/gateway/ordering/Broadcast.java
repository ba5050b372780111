package dev.grapevine.services.gateway.ordering;

import static org.hyperledger.fabric.protos.common.Status.SERVICE_UNAVAILABLE;
import static org.hyperledger.fabric.protos.common.Status.SUCCESS;

import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.NodeConnection;
import dev.grapevine.services.gateway.failover.RecentFailures;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/** Hands a transaction to one ordering node, once. Safe from any thread. */
final class Broadcast {
    /** Fabric's words before the response of an orderer that has not accepted a transaction. */
    static final String UNSUCCESSFUL = "received unsuccessful response from orderer";

    /** Fabric's words of a BFT node that has the transaction from another ordering node already. */
    private static final String KNOWN = "failed to submit request: request already exists";

    /** Fabric's words of a BFT node that has removed the transaction from its pool. */
    private static final String PROCESSED = "failed to submit request: request already processed";

    /** The words with which nodes call it a bad request that they lack the channel: those of Fabric v3, and of v2.5. */
    private static final Pattern NO_CHANNEL =
            Pattern.compile("channel does not exist|the orderer system channel is not defined");

    /** The words with which Fabric ends a stream beyond its limits, before it looks at the transaction. */
    private static final Pattern TOO_MANY_STREAMS = Pattern.compile("too many broadcast \\w+ streams");

    private static final Status GONE = Status.CANCELLED.withDescription("the client has disconnected");
    private static final Status LATE =
            Status.DEADLINE_EXCEEDED.withDescription("no response within peer.gateway.broadcastTimeout");

    /** What an ordering node has done with a transaction. */
    enum Result {
        /** It has accepted the transaction, which was new to it. */
        TAKEN,
        /** It had the transaction already, and has yet to order it. */
        PENDING,
        /** It has ordered the transaction already, or has dropped it after a timeout or a configuration change. */
        PROCESSED,
        /** It blames the transaction, so other nodes will refuse it, too. */
        REFUSED,
        /** It does not admit the sender. Another node may, if this one has missed a change of the configuration. */
        DENIED,
        /** It does not serve the channel, or has a fault of its own. */
        UNFIT,
        /** It cannot order at the moment, for example during a Raft election. */
        BUSY,
        /** It has admitted no further stream, as in a burst. That ends as soon as it has read the others. */
        CROWDED,
        /** The connection has failed, and a new one may work. */
        BROKEN,
        FAILED
    }

    /**
     * The answer of an ordering node, or why there is none.
     *
     * @param unanswered whether the node may have accepted a copy whose response was lost
     */
    record Outcome(Result result, ErrorDetail detail, boolean unanswered) {
        boolean accepted() {
            return result == Result.TAKEN || result == Result.PENDING;
        }

        boolean hasFailed() {
            return result == Result.BROKEN || result == Result.FAILED || result == Result.UNFIT;
        }

        Outcome followedBy(Outcome next) {
            return new Outcome(next.result, next.detail, unanswered || next.unanswered);
        }
    }

    private final Connections connections;
    private final RecentFailures failures;
    private final Duration patience;
    private final GatewayClock clock;
    private final IdleStreams idle;
    private final NewStreams newStreams = new NewStreams();

    /** @param patience for one ordering node, connecting included */
    Broadcast(Connections connections, Duration patience) {
        this.connections = connections;
        this.failures = connections.failures();
        this.patience = patience;
        this.clock = connections.clock();
        this.idle = new IdleStreams(clock);
    }

    /**
     * Gives up when the {@linkplain Context#current() context} ends. Never fails; the outcome says what went wrong. An acceptance is told on the
     * network's thread; anything else in the caller's context on a thread that may make the next connection.
     *
     * @param stalled run if another node should be tried meanwhile
     */
    CompletableFuture<Outcome> send(RemoteNode orderer, Envelope transaction, Runnable stalled) {
        Handover handover = new Handover(orderer, transaction, stalled);
        return CallTimes.measure("orderer", orderer.address(), handover::attempt)
                .handle((response, failure) -> failure == null ? outcome(orderer, response) : handover.failed(failure))
                .thenCompose(outcome -> outcome.accepted()
                        ? CompletableFuture.completedFuture(outcome)
                        : CompletableFuture.supplyAsync(() -> outcome, handover.inCall));
    }

    /** Whether an error, also one that a Go gateway reports, means {@link Result#CROWDED}. */
    static boolean isCrowded(String error) {
        return TOO_MANY_STREAMS.matcher(error).find();
    }

    static boolean isCrowded(Status status) {
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED && isCrowded(Reasons.of(status));
    }

    /** Completes after a delay, in the current context and on a thread that may make a connection. */
    CompletableFuture<Void> after(Duration delay) {
        return clock.after(delay, connections.executor());
    }

    /** How long one ordering node is waited for. */
    Duration patience() {
        return patience;
    }

    RecentFailures failures() {
        return failures;
    }

    GatewayClock clock() {
        return clock;
    }

    /** One transaction on its way to one node. */
    private final class Handover {
        private final RemoteNode orderer;
        private final Envelope transaction;
        private final Context client = Context.current();
        private final Executor inCall = client.fixedContextExecutor(connections.executor());
        private final long deadline = clock.nanoTime() + patience.toNanos();

        private final Runnable stalled;
        private volatile boolean unanswered;

        Handover(RemoteNode orderer, Envelope transaction, Runnable stalled) {
            this.stalled = stalled;
            this.orderer = orderer;
            this.transaction = transaction;
        }

        CompletableFuture<BroadcastResponse> attempt() {
            if (client.isCancelled()) {
                return CompletableFuture.failedFuture(GONE.asRuntimeException());
            }
            Optional<Status> refusal = newStreams.refusal(orderer);
            if (refusal.isPresent()) {
                return CompletableFuture.failedFuture(refusal.get().asRuntimeException());
            }
            NodeConnection.Use use;
            try {
                use = connections
                        .to(orderer)
                        .use(transaction.getSerializedSize(), ClientDeadline.overdue(patience), stalled);
            } catch (IllegalArgumentException useless) {
                return CompletableFuture.failedFuture(
                        GatewayErrors.of(Status.Code.UNAVAILABLE, String.valueOf(useless.getMessage())));
            }
            return exchange(use);
        }

        Outcome failed(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            if (isCrowded(status)) {
                return new Outcome(Result.CROWDED, orderer.detail(GatewayErrors.describe(failure)), false);
            }
            boolean isUnavailable = status.getCode() == Status.Code.UNAVAILABLE;
            // The client is to blame if it has gone, or if its transaction is too large.
            if (!client.isCancelled() && status.getCode() != Status.Code.RESOURCE_EXHAUSTED) {
                failures.note(orderer, Reasons.of(status));
            }
            return new Outcome(
                    isUnavailable ? Result.BROKEN : Result.FAILED,
                    orderer.detail(GatewayErrors.describe(failure)),
                    unanswered);
        }

        private CompletableFuture<BroadcastResponse> exchange(NodeConnection.Use use) {
            long sentAt = clock.nanoTime();
            ManagedChannel connection = use.channel();
            Optional<BroadcastStream> reused = idle.take(connection);
            BroadcastStream stream = reused.orElseGet(() -> BroadcastStream.over(use));
            CompletableFuture<BroadcastResponse> answer = stream.send(transaction);
            if (reused.isEmpty()) {
                newStreams.opened(orderer);
            }
            Context.CancellationListener whenGone = gone -> answer.completeExceptionally(GONE.asRuntimeException());
            client.addListener(whenGone, Runnable::run);
            return clock.orTimeout(answer, Duration.ofNanos(deadline - clock.nanoTime()))
                    .handle((response, failure) -> {
                        client.removeListener(whenGone);
                        Status end = failure == null ? Status.OK : Status.fromThrowable(failure);
                        use.end(end);
                        if (reused.isEmpty()) {
                            newStreams.settled(orderer, end);
                        }
                        if (failure != null) {
                            if (stream.wasConnected()) {
                                unanswered = true;
                            }
                            stream.cancel();
                            throw (failure instanceof TimeoutException ? LATE : Status.fromThrowable(failure))
                                    .asRuntimeException();
                        }
                        failures.forget(orderer.address());
                        connections.times().note(orderer, sentAt);
                        // Fabric's nodes end a stream on which they have refused a transaction.
                        if (response.getStatus() == SUCCESS) {
                            idle.keep(connection, stream);
                        } else {
                            idle.retire(stream);
                        }
                        return response;
                    });
        }
    }

    private static Outcome outcome(RemoteNode orderer, BroadcastResponse response) {
        return new Outcome(
                result(response),
                orderer.detail(UNSUCCESSFUL + ": status=" + response.getStatus() + ", info=" + response.getInfo()),
                false);
    }

    private static Result result(BroadcastResponse response) {
        if (response.getStatus() == SUCCESS) {
            return Result.TAKEN;
        }
        return switch (response.getInfo()) {
            case KNOWN -> Result.PENDING;
            case PROCESSED -> Result.PROCESSED;
            default -> refusal(response);
        };
    }

    private static Result refusal(BroadcastResponse response) {
        return switch (response.getStatus()) {
            case SERVICE_UNAVAILABLE -> response.getInfo().contains("maintenance") ? Result.UNFIT : Result.BUSY;
            case FORBIDDEN -> Result.DENIED;
            case BAD_REQUEST -> NO_CHANNEL.matcher(response.getInfo()).find() ? Result.UNFIT : Result.REFUSED;
            case REQUEST_ENTITY_TOO_LARGE -> Result.REFUSED;
            default -> Result.UNFIT;
        };
    }
}
