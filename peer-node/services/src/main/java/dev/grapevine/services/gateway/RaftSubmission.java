package dev.grapevine.services.gateway;

import dev.grapevine.proto.time.Backoff;
import dev.grapevine.services.gateway.failover.Attempts;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.jspecify.annotations.Nullable;

/**
 * Submits one transaction to an ordering service in which one orderer's acceptance is enough. An orderer that has not responded may still have
 * ordered the transaction, so from then on its arrival in this peer's ledger also counts as success. {@link Attempts} guards all state but that watch.
 */
final class RaftSubmission {
    private static final Backoff WHILE_BUSY = Backoff.doubling(Duration.ofMillis(100), Duration.ofMillis(500));

    /** The longest wait for the ledger after all orderers have failed. Fabric's usual batch timeout is 2 s. */
    private static final Duration COMMIT_WAIT = Duration.ofSeconds(3);

    private final Broadcast broadcast;
    private final Connections connections;
    private final Envelope transaction;
    private final Supplier<CompletableFuture<?>> commit;
    private final Supplier<CompletableFuture<Boolean>> secondCopy;
    private final long began = System.nanoTime();
    private final CompletableFuture<SubmitResponse> answer = new CompletableFuture<>();
    private final Deque<RemoteNode> untried = new ArrayDeque<>();
    private final List<RemoteNode> busy = new ArrayList<>();
    private final Map<String, ErrorDetail> details = new LinkedHashMap<>();
    private @Nullable CompletableFuture<Void> watch;
    private int waits;

    /**
     * Prepares the submission.
     *
     * @param commit begins to watch this peer's ledger for the transaction
     * @param secondCopy finds out whether a {@link SecondCopy} is allowed
     */
    RaftSubmission(
            Broadcast broadcast,
            Connections connections,
            Envelope transaction,
            Supplier<CompletableFuture<?>> commit,
            Supplier<CompletableFuture<Boolean>> secondCopy) {
        this.broadcast = broadcast;
        this.connections = connections;
        this.transaction = transaction;
        this.commit = commit;
        this.secondCopy = secondCopy;
    }

    CompletableFuture<SubmitResponse> start(List<RemoteNode> orderers) {
        List<RemoteNode> nodes = new ArrayList<>(orderers);
        connections.times().sort(nodes, RemoteNode::address);
        untried.addAll(connections.failures().last(nodes, RemoteNode::address));
        CompletableFuture<?> unused = Attempts.run(this::advance).whenComplete((done, failure) -> {
            if (failure != null) {
                fail(failure);
            }
        });
        return answer;
    }

    private void advance(Attempts<Boolean> attempts) {
        if (answer.isDone()) {
            attempts.finish(true);
            return;
        }
        if (attempts.expectsAny()) {
            return;
        }

        if (!untried.isEmpty()) {
            RemoteNode next = untried.remove();
            attempts.start(
                    "",
                    stalled -> broadcast.send(next, transaction, () -> onStall(stalled)),
                    outcome -> take(next, outcome));
        } else if (!busy.isEmpty() && mayWait()) {
            attempts.start(
                    "", stalled -> ClientDeadline.after(WHILE_BUSY.after(++waits), connections.executor()), now -> {
                        untried.addAll(busy);
                        busy.clear();
                    });
        } else if (attempts.isIdle()) {
            throw GatewayErrors.of(
                    Code.UNAVAILABLE,
                    "no orderers could successfully process transaction",
                    List.copyOf(details.values()));
        }
    }

    private void onStall(Runnable tryNext) {
        watchLedger();
        CompletableFuture<?> unused = secondCopy.get().thenAccept(allowed -> {
            if (allowed) {
                tryNext.run();
            }
        });
    }

    /** Only a client that has set a deadline has said that it will wait. */
    private boolean mayWait() {
        Duration left = broadcast.patience().minusNanos(System.nanoTime() - began);
        return ClientDeadline.isSet() && ClientDeadline.spare(left).compareTo(WHILE_BUSY.after(waits + 1)) > 0;
    }

    private void take(RemoteNode orderer, Broadcast.Outcome outcome) {
        if (outcome.accepted()) {
            succeed();
            return;
        }
        details.put(orderer.name(), outcome.detail());
        if (outcome.unanswered()) {
            watchLedger();
        }
        if (outcome.result() == Broadcast.Result.REFUSED) {
            throw GatewayErrors.of(Code.ABORTED, outcome.detail().getMessage());
        }
        if (outcome.result() == Broadcast.Result.BUSY) {
            busy.add(orderer);
        }
    }

    private synchronized void watchLedger() {
        if (watch == null) {
            CompletableFuture<?> committed = commit.get();
            watch = committed.thenRun(this::succeed);
            CompletableFuture<?> unused = answer.whenComplete((response, failure) -> committed.cancel(false));
        }
    }

    private void succeed() {
        answer.complete(SubmitResponse.getDefaultInstance());
    }

    private synchronized void fail(Throwable failure) {
        if (watch == null) {
            answer.completeExceptionally(failure);
        } else {
            CompletableFuture<?> unused = watch.orTimeout(
                            ClientDeadline.spare(COMMIT_WAIT).toNanos(), TimeUnit.NANOSECONDS)
                    .whenComplete((done, late) -> answer.completeExceptionally(failure));
        }
    }
}
