package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.state.lag.Heights;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Tells lag from a stale announcement: a peer lags only if it lacks a block that it has had the time to announce. On the loop only. */
final class AnnouncementDelay {
    /** The time for a commit and for the way of an announcement, and the precision of the history. */
    private static final Duration STEP = Duration.ofSeconds(1);

    private record Reached(long height, long at) {}

    private final Scheduler scheduler;
    private final Duration delay;
    private final Deque<Reached> recent = new ArrayDeque<>();
    private long due;

    AnnouncementDelay(Scheduler scheduler, Duration publishInterval, long height) {
        this.scheduler = scheduler;
        this.delay = publishInterval.plus(STEP.multipliedBy(2));
        this.due = height;
    }

    /** Notes the height of any peer, including this one. */
    void reached(long height) {
        age();
        long now = scheduler.nanoTime();
        Reached last = recent.isEmpty() || now - recent.getLast().at() >= STEP.toNanos()
                ? new Reached(0, now)
                : recent.removeLast();
        recent.add(new Reached(Heights.greater(last.height(), height), last.at()));
    }

    long lagOf(long announced, long highest) {
        age();
        return Long.compareUnsigned(announced, due) < 0 ? highest - announced : 0;
    }

    private void age() {
        while (!recent.isEmpty() && scheduler.nanoTime() - recent.getFirst().at() >= delay.toNanos()) {
            due = Heights.greater(due, recent.remove().height());
        }
    }
}
