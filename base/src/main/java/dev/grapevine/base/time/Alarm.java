package dev.grapevine.base.time;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The next turn of something that has turns again and again, each set by the one before. There is at most one at a time. A turn
 * that throws comes again after a pause, which grows while it goes on throwing; so no exception can be the last turn. On the loop.
 */
public final class Alarm {
    private static final Backoff AFTER_EXCEPTION = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(64));

    private final Scheduler scheduler;
    private Scheduler.@Nullable Timer timer;
    private long due;
    private int failures;
    private boolean cancelled;

    public Alarm(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Sets the next turn, in place of the one that was set. */
    public void set(Duration delay, Runnable turn) {
        cancel();
        timer = scheduler.schedule(delay, () -> ring(turn));
        due = scheduler.nanoTime() + delay.toNanos();
    }

    /** Sets the next turn unless an earlier one is set. */
    public void setAtLatest(Duration delay, Runnable turn) {
        if (timer == null || due - scheduler.nanoTime() > delay.toNanos()) {
            set(delay, turn);
        }
    }

    public boolean isSet() {
        return timer != null;
    }

    /** Calls the turn off that is set, if there is one; or, within a turn, its repetition. */
    public void cancel() {
        cancelled = true;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void ring(Runnable turn) {
        timer = null;
        cancelled = false;
        boolean completed = false;
        try {
            turn.run();
            completed = true;
            failures = 0;
        } finally {
            if (!completed && timer == null && !cancelled) {
                set(AFTER_EXCEPTION.after(++failures), turn);
            }
        }
    }
}
