package dev.grapevine.node.health;

import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.operations.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a check to liveness probes that allow a few seconds for a response and restart a container after three failures. A peer that is short
 * of CPU time would fail those, and the restart would only add work. Each request therefore starts the check in the background and gets the
 * earlier results, and a failure counts only when every result for a minute has been one. Safe from any thread.
 */
public final class LastingFailures implements HealthCheck {
    static final Duration TOLERATED = Duration.ofMinutes(1);

    private final HealthCheck check;
    private final LongSupplier nanoTime;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);
    private boolean failing;
    private long failingSince;
    private List<FailedCheck> lasting = List.of();

    public LastingFailures(HealthCheck check, LongSupplier nanoTime) {
        this.check = check;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized CompletableFuture<List<FailedCheck>> run() {
        if (running.isDone()) {
            running = check.run().whenComplete(this::record);
        }
        return CompletableFuture.completedFuture(lasting);
    }

    private synchronized void record(@Nullable List<FailedCheck> result, @Nullable Throwable error) {
        List<FailedCheck> failures = result != null
                ? result
                : List.of(new FailedCheck("health", "the check itself failed: " + error, "Restart this peer."));
        long now = nanoTime.getAsLong();
        if (!failing) {
            failingSince = now;
        }
        failing = !failures.isEmpty();
        lasting = now - failingSince >= TOLERATED.toNanos() ? failures : List.of();
    }
}
