package dev.grapevine.services.gateway;

import dev.grapevine.base.time.Backoff;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.Refusal;
import io.grpc.Context;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Repeats an endorsement that lacks peers which were there a moment ago. Gossip declares a peer dead within seconds, and clients would otherwise
 * get errors from a short partition that a Go peer simply waits out. Safe from any thread.
 *
 * <p>A peer has dropped out if it timed out, was lost, or was draining, which means that it has been unready and
 * without chaincodes for less than a minute. A push that fails on an overloaded connection does not count, and neither does a
 * peer that no longer belongs to the call's channel.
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

    private final VisiblePeers peers;
    private final Executor executor;
    private final GatewayClock clock;
    private final Semaphore places = new Semaphore(MAX_WAITING);

    /** The drained peers by their endpoints, which a renewed certificate does not change. */
    private final Map<String, Expected> expected = new ConcurrentHashMap<>();

    private final AtomicReference<CompletableFuture<Void>> nextJoin = new AtomicReference<>(new CompletableFuture<>());
    /** The end of each lost peer's outage. */
    private final Map<PkiId, Long> lost = new ConcurrentHashMap<>();

    private record Expected(PkiId peer, long until, boolean isAway) {}

    OutageWait(VisiblePeers peers, Executor executor, GatewayClock clock) {
        this.peers = peers;
        this.executor = executor;
        this.clock = clock;
    }

    void peerLost(PkiId peer) {
        long now = forgetOverdue();
        lost.put(peer, now + LONGEST.toNanos());
    }

    void peerDrained(PkiId peer, String endpoint) {
        long now = forgetOverdue();
        expected.put(endpoint, new Expected(peer, now + RESTART.toNanos(), true));
    }

    /** Returns the current time. */
    private long forgetOverdue() {
        long now = clock.nanoTime();
        lost.values().removeIf(until -> now - until >= 0);
        expected.values().removeIf(drained -> now - drained.until() >= 0);
        return now;
    }

    /** A peer that is back must still announce its channels and chaincodes. */
    void peerJoined(String endpoint) {
        long now = forgetOverdue();
        expected.computeIfPresent(
                endpoint, (same, drained) -> new Expected(drained.peer(), now + LONGEST.toNanos(), false));
        nextJoin.getAndSet(new CompletableFuture<>()).complete(null);
    }

    /** Returns the peers of a channel that have dropped out lately. */
    private CompletableFuture<Set<PkiId>> awaitedIn(ChannelId channel) {
        forgetOverdue();
        Set<PkiId> all = new HashSet<>(lost.keySet());
        expected.values().forEach(drained -> all.add(drained.peer()));
        return all.isEmpty() ? CompletableFuture.completedFuture(all) : peers.belonging(channel, all);
    }

    private Stream<Expected> drainedAmong(Set<PkiId> awaited) {
        return expected.values().stream().filter(drained -> awaited.contains(drained.peer()));
    }

    /** Returns how much longer a call may wait, apart from its deadline. The result is not positive if there is no outage. */
    private Duration timeLeft(long firstBegan, Set<PkiId> awaited) {
        long now = clock.nanoTime();
        long took = now - firstBegan;
        boolean isOutage = awaited.stream().anyMatch(lost::containsKey) || took >= TIMED_OUT.toNanos();
        return Duration.ofNanos(drainedAmong(awaited)
                .mapToLong(drained -> drained.until() - now)
                .reduce(isOutage ? LONGEST.toNanos() - took : 0, Math::max));
    }

    /** Makes the attempt, and repeats it only for a client that has set a deadline. */
    <R> CompletableFuture<R> run(ChannelId channel, Supplier<CompletableFuture<R>> attempt) {
        return ClientDeadline.isSet() ? run(channel, attempt, clock.nanoTime(), 1) : attempt.get();
    }

    private <R> CompletableFuture<R> run(
            ChannelId channel, Supplier<CompletableFuture<R>> attempt, long firstBegan, int number) {
        Context client = Context.current();
        Executor inCall = client.fixedContextExecutor(Runnable::run);
        BiFunction<Throwable, Set<PkiId>, CompletableFuture<R>> repeat = (failure, awaited) -> {
            Duration wait = BACKOFF.after(number, clock.random());
            Duration spare = ClientDeadline.spare(timeLeft(firstBegan, awaited)).minus(wait);
            if (client.isCancelled() || spare.compareTo(Duration.ZERO) <= 0 || (number == 1 && !places.tryAcquire())) {
                return CompletableFuture.failedFuture(failure);
            }
            CompletableFuture<R> repeated = pause(number, spare.dividedBy(2), awaited)
                    .thenComposeAsync(over -> clock.after(wait, executor), inCall)
                    .thenCompose(due -> run(channel, attempt, firstBegan, number + 1));
            return number == 1 ? repeated.whenComplete((result, last) -> places.release()) : repeated;
        };
        return attempt.get()
                .exceptionallyCompose(failure -> Refusal.PEERS_MISSING.marks(failure)
                        ? awaitedIn(channel).thenComposeAsync(awaited -> repeat.apply(failure, awaited), inCall)
                        : CompletableFuture.failedFuture(failure));
    }

    /** The first repetition has no pause, because the call may need only another choice of peers. */
    private CompletableFuture<Void> pause(int number, Duration most, Set<PkiId> awaited) {
        CompletableFuture<Void> joined = nextJoin.get();
        if (number == 1 || drainedAmong(awaited).noneMatch(Expected::isAway)) {
            return CompletableFuture.completedFuture(null);
        }
        return clock.after(most.compareTo(WHILE_AWAY) < 0 ? most : WHILE_AWAY, executor)
                .acceptEither(joined, over -> {});
    }
}
