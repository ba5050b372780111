package dev.grapevine.state.deliver;

import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;

/**
 * Judges from a deliver client's streams whether the ordering service serves this peer. An orderer sends nothing on an idle channel, so
 * a stream also counts as working once it has outlasted the connection timeout. On the loop only.
 */
public final class OrdererReach {
    /** Failures must go on for this long, because the next orderer or the next attempt usually succeeds. */
    private static final Duration LASTING = Duration.ofSeconds(2);

    /** The time for signing the request and for a refusal to arrive. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private enum State {
        UNKNOWN,
        WORKING,
        FAILING,
        LOST
    }

    private final Scheduler scheduler;
    private final Duration trial;
    private final Alarm survival;
    private Runnable listener = () -> {};
    private State state = State.UNKNOWN;
    private long failingSince;

    OrdererReach(Scheduler scheduler, Duration connTimeout) {
        this.scheduler = scheduler;
        this.trial = connTimeout.plus(MARGIN);
        this.survival = new Alarm(scheduler);
    }

    /** Sets the listener for the moments when the service is reached or lost. It runs in a task of its own, so it may stop the client. */
    public void onChange(Runnable changed) {
        listener = changed;
    }

    /** The time after which a new stream has either failed or counts as working. */
    public Duration trial() {
        return trial;
    }

    public boolean isWorking() {
        return state == State.WORKING;
    }

    /** Whether all attempts have failed for a while. Only a working stream ends that; a restart of the client does not. */
    public boolean isLost() {
        return state == State.LOST;
    }

    void opened() {
        survival.set(trial, this::served);
    }

    void served() {
        survival.cancel();
        if (state != State.WORKING) {
            state = State.WORKING;
            scheduler.execute(listener);
        }
    }

    void failed() {
        survival.cancel();
        if (state == State.UNKNOWN || state == State.WORKING) {
            state = State.FAILING;
            failingSince = scheduler.nanoTime();
        } else if (state == State.FAILING && scheduler.nanoTime() - failingSince >= LASTING.toNanos()) {
            state = State.LOST;
            scheduler.execute(listener);
        }
    }

    void stopped() {
        survival.cancel();
        if (state != State.LOST) {
            state = State.UNKNOWN;
        }
    }
}
