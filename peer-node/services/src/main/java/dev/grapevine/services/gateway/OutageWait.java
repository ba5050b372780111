package dev.grapevine.services.gateway;

import dev.grapevine.proto.time.Backoff;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.Refusal;
import io.grpc.Context;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Repeats an endorsement that lacks peers which were there a moment ago. Gossip declares a peer dead within seconds, and clients would otherwise
 * get errors from a short partition that a Go peer simply waits out. Safe from any thread.
 *
 * <p>A peer has dropped out if it timed out, was lost, or was draining, which means that it has been unready and
 * without chaincodes for less than a minute. A push that fails on an overloaded connection does not count.
 */
final class OutageWait {
    /** The time after the loss of a peer for which its return is awaited. */
    private static final Duration LONGEST = Duration.ofSeconds(15);

    /** A peer that has sent a leave message is expected back for this long, in which its container can be replaced. */
    private static final Duration RESTART = Duration.ofMinutes(2);

    /** An attempt that takes this long to fail has waited for a peer that gossip has not yet given up. */
    private static final Duration TIMED_OUT = Duration.ofSeconds(2);

    private static final Backoff BACKOFF =
            Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(1)).withJitter(0.5);

    /** While a drained peer is away, calls pause this much longer unless a peer joins. Frequent attempts would take the CPU from its start. */
    private static final Duration WHILE_AWAY = Duration.ofSeconds(5);

    /** Waiting calls count against the gateway's concurrency limit, most of which must remain for other calls. */
    private static final int MAX_WAITING = 100;

    private final Executor executor;
    private final GatewayClock clock;
    private final Semaphore places = new Semaphore(MAX_WAITING);

    /** The drained peers by their endpoints, which a renewed certificate does not change. */
    private final Map<String, Expected> expected = new ConcurrentHashMap<>();

    private final AtomicReference<CompletableFuture<Void>> nextJoin = new AtomicReference<>(new CompletableFuture<>());
    private volatile long outageEnd;

    private record Expected(long until, boolean isAway) {}

    OutageWait(Executor executor, GatewayClock clock) {
        this.executor = executor;
        this.clock = clock;
        this.outageEnd = clock.nanoTime();
    }

    void peerLost() {
        outageEnd = clock.nanoTime() + LONGEST.toNanos();
    }

    void peerDrained(String endpoint) {
        long now = clock.nanoTime();
        expected.values().removeIf(peer -> now - peer.until() >= 0);
        expected.put(endpoint, new Expected(now + RESTART.toNanos(), true));
    }

    /** A peer that is back must still announce its channels and chaincodes. */
    void peerJoined(String endpoint) {
        long now = clock.nanoTime();
        expected.computeIfPresent(
                endpoint, (same, peer) -> now - peer.until() < 0 ? new Expected(now + LONGEST.toNanos(), false) : peer);
        nextJoin.getAndSet(new CompletableFuture<>()).complete(null);
    }

    /** Returns how much longer a call may wait, apart from its deadline. The result is not positive if there is no outage. */
    private Duration timeLeft(long firstBegan) {
        long now = clock.nanoTime();
        long took = now - firstBegan;
        boolean isOutage = now - outageEnd < 0 || took >= TIMED_OUT.toNanos();
        return Duration.ofNanos(expected.values().stream()
                .mapToLong(peer -> peer.until() - now)
                .reduce(isOutage ? LONGEST.toNanos() - took : 0, Math::max));
    }

    /** Makes the attempt, and repeats it only for a client that has set a deadline. */
    <R> CompletableFuture<R> run(Supplier<CompletableFuture<R>> attempt) {
        return ClientDeadline.isSet() ? run(attempt, clock.nanoTime(), 1) : attempt.get();
    }

    private <R> CompletableFuture<R> run(Supplier<CompletableFuture<R>> attempt, long firstBegan, int number) {
        Context client = Context.current();
        Executor inCall = client.fixedContextExecutor(Runnable::run);
        return attempt.get()
                .exceptionallyComposeAsync(
                        failure -> {
                            Duration wait = BACKOFF.after(number, clock.random());
                            Duration spare =
                                    ClientDeadline.spare(timeLeft(firstBegan)).minus(wait);
                            if (client.isCancelled()
                                    || spare.compareTo(Duration.ZERO) <= 0
                                    || !Refusal.PEERS_MISSING.marks(failure)
                                    || (number == 1 && !places.tryAcquire())) {
                                return CompletableFuture.failedFuture(failure);
                            }
                            CompletableFuture<R> repeated = pause(number, spare.dividedBy(2))
                                    .thenComposeAsync(over -> clock.after(wait, executor), inCall)
                                    .thenCompose(due -> run(attempt, firstBegan, number + 1));
                            return number == 1 ? repeated.whenComplete((result, last) -> places.release()) : repeated;
                        },
                        inCall);
    }

    /** The first repetition has no pause, because the call may need only another choice of peers. */
    private CompletableFuture<Void> pause(int number, Duration most) {
        CompletableFuture<Void> joined = nextJoin.get();
        long now = clock.nanoTime();
        if (number == 1 || expected.values().stream().noneMatch(peer -> peer.isAway() && now - peer.until() < 0)) {
            return CompletableFuture.completedFuture(null);
        }
        return clock.after(most.compareTo(WHILE_AWAY) < 0 ? most : WHILE_AWAY, executor)
                .acceptEither(joined, over -> {});
    }
}
