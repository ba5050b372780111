package dev.grapevine.gossipservice.health;

import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Keeps a starting peer unready during its warm-up, while a sibling serves its clients. It never holds a peer that has been ready. Safe from any thread. */
public final class WarmUpHold {
    private static final Duration LONGEST = Duration.ofSeconds(20);

    private enum Phase {
        UNUSED,
        REQUESTED,
        HOLDING,
        RELEASED
    }

    private final LongSupplier nanoTime;
    private final BooleanSupplier hasChaincode;
    private Phase phase = Phase.UNUSED;
    private long deadline;

    /** @param hasChaincode whether the peer can get the calls for which the wait pays */
    public WarmUpHold(LongSupplier nanoTime, BooleanSupplier hasChaincode) {
        this.nanoTime = nanoTime;
        this.hasChaincode = hasChaincode;
    }

    public synchronized void request() {
        if (phase == Phase.UNUSED) {
            phase = Phase.REQUESTED;
            deadline = nanoTime.getAsLong() + LONGEST.toNanos();
        }
    }

    public synchronized void release() {
        phase = Phase.RELEASED;
    }

    public synchronized boolean isHolding() {
        return phase == Phase.HOLDING && nanoTime.getAsLong() - deadline < 0;
    }

    synchronized Optional<HealthFinding> review(BooleanSupplier hasSubstitute) {
        if (phase == Phase.REQUESTED || phase == Phase.HOLDING) {
            boolean holds = hasChaincode.getAsBoolean() && hasSubstitute.getAsBoolean();
            phase = holds ? Phase.HOLDING : Phase.REQUESTED;
        }
        return isHolding()
                ? Optional.of(Problem.STARTING.of("peer", "is warming up while a sibling serves its clients"))
                : Optional.empty();
    }
}
