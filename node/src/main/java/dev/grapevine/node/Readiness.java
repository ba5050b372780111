package dev.grapevine.node;

import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Knows whether a node is leaving service, and whether a load balancer is watching. Safe from any thread. */
final class Readiness {
    private static final long WATCHED_NANOS = Duration.ofMinutes(1).toNanos();

    private volatile long askedAt = System.nanoTime() - WATCHED_NANOS;
    private volatile @Nullable CompletableFuture<Void> drained;

    /** Notes a request for the readiness. */
    void asked() {
        askedAt = System.nanoTime();
    }

    List<HealthFinding> findings() {
        return isDraining() ? List.of(Problem.STOPPING.of("peer", "is stopping")) : List.of();
    }

    boolean isDraining() {
        return drained != null;
    }

    /** Starts the drain unless one has been started. The delay is skipped if nobody would notice that the node is not ready. */
    synchronized CompletableFuture<Void> drain(LoopCalls loop, Drain drain, Duration delay, Duration timeout) {
        CompletableFuture<Void> result = drained;
        if (result == null) {
            Duration needed = System.nanoTime() - askedAt < WATCHED_NANOS ? delay : Duration.ZERO;
            result = loop.<Void>begin(done -> drain.start(needed, timeout, () -> done.complete(null)))
                    .orTimeout(needed.plus(timeout).plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS)
                    .exceptionally(stoppedOrStuck -> null);
            drained = result;
        }
        return result.copy();
    }
}
