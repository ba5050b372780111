package dev.grapevine.ledger.lifecycle;

import static dev.grapevine.ledger.lifecycle.Condition.CLOSED;
import static dev.grapevine.ledger.lifecycle.Condition.DAMAGED;
import static dev.grapevine.ledger.lifecycle.Condition.FORKED;
import static dev.grapevine.ledger.lifecycle.Condition.JOIN_FAILED;
import static dev.grapevine.ledger.lifecycle.Condition.VALIDATION_STOPPED;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_CONDITION;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_DAMAGED;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_VALIDATION_STOPPED;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.api.OperationRefusedException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Owns one channel's phase and conditions, whether or not its database is open. Each transition replaces the {@link Conditions}, so a
 * thread of a ledger that has been closed cannot change those of the next one. All methods are thread-safe.
 */
public final class ChannelLifecycle {
    /** These conditions outlast the open database, until the channel is left or removed. */
    private static final Set<Condition> LASTING = Set.of(JOIN_FAILED, CLOSED, DAMAGED, FORKED);

    private final ChannelId channel;
    private final Meters meters;
    private final Supplier<Phase> stored;
    private final Lock transitions = new ReentrantLock();
    private final Lock gauges = new ReentrantLock();
    /** Only the conditions that have held get a series, because a metric has too few for all conditions of many channels. */
    private final Set<Condition> published = EnumSet.noneOf(Condition.class);

    /** False while the channel only lies on the disk, without a condition. The lock {@code gauges} guards it. */
    private boolean hasMetrics;

    private volatile Status status;

    /** @param activity null while the phase follows from the files */
    private record Status(@Nullable Phase activity, Conditions conditions) {}

    /** @param stored reads the phase that the channel's files give it */
    ChannelLifecycle(ChannelId channel, Meters meters, Supplier<Phase> stored) {
        this.channel = channel;
        this.meters = meters;
        this.stored = stored;
        this.status = new Status(null, new Conditions(channel, this::publish));
    }

    public ChannelId channel() {
        return channel;
    }

    /** Returns the phase, for which it may read the disk. */
    public Phase phase() {
        Phase now = status.activity();
        return now != null ? now : stored.get();
    }

    public Conditions conditions() {
        return status.conditions();
    }

    /** Returns the conditions for a ledger that is about to be opened. They become the channel's through {@link #open}. */
    public Conditions forOpening() {
        return conditions().keeping(Set.of(FORKED));
    }

    /** Whether the peer serves the channel or has failed to. It does not for a channel that is paused or left. Does not block. */
    public boolean isExpectedToServe() {
        Status now = status;
        return now.activity() == Phase.OPEN
                || now.conditions().has(CLOSED)
                || now.conditions().has(JOIN_FAILED);
    }

    /** Explains to a client why its channel was not found among the served ones; empty if the peer is not in it. Does not block. */
    public Optional<String> whyNotServed() {
        Status now = status;
        return now.activity() == Phase.OPEN
                ? Optional.of("its ledger is being opened")
                : now.conditions().detail(CLOSED);
    }

    /**
     * Makes a transition, unless the present phase forbids it. For a phase that follows from the files, the caller then changes them.
     *
     * @return the reason if the transition is refused
     */
    public Optional<Rejection> tryEnter(Phase next) {
        return change(next, now -> {
            Conditions kept = conditions().keeping(next == Phase.LEFT || next == Phase.REMOVING ? Set.of() : LASTING);
            if (next == Phase.REPAIRING && now != Phase.PAUSED) {
                kept.raise(CLOSED, "its ledger is being repaired");
            }
            return kept;
        });
    }

    /** As {@link #tryEnter}, but throws an {@link OperationRefusedException}. */
    public void enter(Phase next) {
        tryEnter(next).ifPresent(ChannelLifecycle::refuse);
    }

    /** Enters {@link Phase#OPEN} with the conditions of the ledger that the peer serves from now on. */
    public void open(Conditions ofLedger) {
        change(Phase.OPEN, now -> ofLedger).ifPresent(ChannelLifecycle::refuse);
    }

    private static void refuse(Rejection why) {
        throw new OperationRefusedException(why.detail());
    }

    /** Returns to the phase that the files give, unless another transition has ended this activity already. */
    public void end(Phase finished) {
        transitions.lock();
        try {
            if (status.activity() == finished) {
                become(stored.get(), conditions().keeping(LASTING));
            }
        } finally {
            transitions.unlock();
        }
    }

    /** Clears all conditions, because the metrics may outlast this object. */
    void close() {
        transitions.lock();
        try {
            become(Phase.UNOPENED, conditions().keeping(Set.of()));
        } finally {
            transitions.unlock();
        }
    }

    private Optional<Rejection> change(Phase next, Function<Phase, Conditions> after) {
        transitions.lock();
        try {
            Phase now = phase();
            if (!now.mayBecome(next)) {
                return Optional.of(now.describe(channel));
            }
            become(next, after.apply(now));
            return Optional.empty();
        } finally {
            transitions.unlock();
        }
    }

    private void become(Phase next, Conditions after) {
        status = new Status(next.isActivity() ? next : null, after);
        publish();
    }

    /** Removes all series of a channel that the peer has left, once its ledger is closed. */
    public void removeMetrics() {
        gauges.lock();
        try {
            hasMetrics = false;
            published.clear();
            meters.remove("channel", channel.name());
        } finally {
            gauges.unlock();
        }
    }

    /** Sets the metrics. A derived condition changes without notice, so this must also be called regularly. */
    public void publish() {
        gauges.lock();
        try {
            Conditions now = conditions();
            hasMetrics |=
                    status.activity() != null || Stream.of(Condition.values()).anyMatch(now::has);
            if (!hasMetrics) {
                return;
            }
            for (Condition condition : Condition.values()) {
                boolean holds = now.has(condition);
                if (holds) {
                    published.add(condition);
                }
                if (published.contains(condition)) {
                    LEDGER_CONDITION
                            .in(meters, channel.name(), condition.label())
                            .set(holds ? 1 : 0);
                }
            }
            LEDGER_DAMAGED.in(meters, channel.name()).set(now.has(DAMAGED) ? 1 : 0);
            LEDGER_VALIDATION_STOPPED.in(meters, channel.name()).set(now.has(VALIDATION_STOPPED) ? 1 : 0);
        } finally {
            gauges.unlock();
        }
    }
}
