package dev.grapevine.node;

import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;
import java.util.List;
import java.util.function.LongSupplier;

/** Remembers whether the last health check has passed, until the next one is due. This class is thread-safe. */
final class LastLook {
    private final LongSupplier nanoTime;
    private volatile long passedUntil;

    LastLook(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.passedUntil = nanoTime.getAsLong();
    }

    void saw(List<HealthFinding> findings) {
        boolean passed = findings.stream().noneMatch(finding -> finding.severity() == Severity.CRITICAL);
        passedUntil = nanoTime.getAsLong() + (passed ? NodeChecks.INTERVAL.toNanos() : 0);
    }

    /** Returns false if the last check has a critical finding, or if the event loop is late for the next one. */
    boolean hasPassed() {
        return passedUntil - nanoTime.getAsLong() > 0;
    }
}
