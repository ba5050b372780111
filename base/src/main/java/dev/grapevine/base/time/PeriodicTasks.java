package dev.grapevine.base.time;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tasks that run again and again until all of them are stopped. */
public final class PeriodicTasks {
    private final Scheduler scheduler;
    private final List<Scheduler.Timer> timers = new ArrayList<>();

    public PeriodicTasks(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Runs a task from now on, the first time after one period. */
    public void every(Duration period, Runnable task) {
        timers.add(scheduler.every(period, task));
    }

    /** Runs a task once after a while, unless they are stopped before. */
    public void once(Duration delay, Runnable task) {
        timers.add(scheduler.schedule(delay, task));
    }

    /** Ends all of them. */
    public void stop() {
        timers.forEach(Scheduler.Timer::cancel);
        timers.clear();
    }
}
