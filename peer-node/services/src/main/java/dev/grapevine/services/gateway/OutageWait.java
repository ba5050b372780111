package dev.grapevine.services.gateway;

import dev.grapevine.proto.time.Backoff;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Context;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/**
 * Repeats an endorsement that lacks peers which were there a moment ago. Gossip declares a peer dead within seconds, and clients would otherwise
 * get errors from a short partition that a Go peer simply waits out. Safe from any thread.
 */
final class OutageWait {
    /** The time after the loss of a peer for which its return is awaited. */
    private static final Duration LONGEST = Duration.ofSeconds(15);

    /** An attempt that takes this long to fail has waited for a peer that gossip has not yet given up. */
    private static final Duration TIMED_OUT = Duration.ofSeconds(2);

    private static final Backoff BACKOFF =
            Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(1)).withJitter(0.5);

    /** Waiting calls count against the gateway's concurrency limit, most of which must remain for other calls. */
    private static final int MAX_WAITING = 100;

    private static final Pattern NO_PEERS =
            Pattern.compile("no combination of peers|failed to find any endorsing peers");

    /** Other peers report their failures only as text. A repetition would only add to the load of an overloaded connection. */
    private static final Pattern UNREACHED =
            Pattern.compile("^UNAVAILABLE|other peers to store the data(?!.*is overloaded)");

    private final Executor executor;
    private final GatewayClock clock;
    private final Semaphore places = new Semaphore(MAX_WAITING);
    private volatile long outageEnd;

    OutageWait(Executor executor, GatewayClock clock) {
        this.executor = executor;
        this.clock = clock;
        this.outageEnd = clock.nanoTime();
    }

    void peerLost() {
        outageEnd = clock.nanoTime() + LONGEST.toNanos();
    }

    /** Makes the attempt, and repeats it only for a client that has set a deadline. */
    <R> CompletableFuture<R> run(Supplier<CompletableFuture<R>> attempt) {
        return ClientDeadline.isSet() ? run(attempt, clock.nanoTime(), 1) : attempt.get();
    }

    private <R> CompletableFuture<R> run(Supplier<CompletableFuture<R>> attempt, long firstBegan, int number) {
        Context client = Context.current();
        return attempt.get()
                .exceptionallyComposeAsync(
                        failure -> {
                            long now = clock.nanoTime();
                            Duration took = Duration.ofNanos(now - firstBegan);
                            Duration wait = BACKOFF.after(number, clock.random());
                            boolean isOutage = now - outageEnd < 0 || took.compareTo(TIMED_OUT) >= 0;
                            boolean hasTime = !client.isCancelled()
                                    && ClientDeadline.spare(LONGEST.minus(took)).compareTo(wait) > 0;
                            if (!isOutage
                                    || !hasTime
                                    || !lacksPeers(failure)
                                    || (number == 1 && !places.tryAcquire())) {
                                return CompletableFuture.failedFuture(failure);
                            }
                            CompletableFuture<R> repeated = clock.after(wait, executor)
                                    .thenCompose(due -> run(attempt, firstBegan, number + 1));
                            return number == 1 ? repeated.whenComplete((result, last) -> places.release()) : repeated;
                        },
                        client.fixedContextExecutor(Runnable::run));
    }

    private static boolean lacksPeers(Throwable failure) {
        List<ErrorDetail> details = GatewayErrors.details(failure);
        return details.isEmpty()
                ? NO_PEERS.matcher(String.valueOf(Status.fromThrowable(failure).getDescription()))
                        .lookingAt()
                : details.stream()
                        .allMatch(
                                detail -> UNREACHED.matcher(detail.getMessage()).find());
    }
}
