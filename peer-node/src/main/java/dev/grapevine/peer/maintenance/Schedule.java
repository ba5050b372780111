package dev.grapevine.peer.maintenance;

import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Repeats jobs that may block on {@code control}. A job misses its turn while its last run has not ended. */
record Schedule(Scheduler loop, Executor control) {
    /** Returns a task that gives the job an extra turn, and does not block. */
    Runnable every(Duration period, Runnable job) {
        AtomicBoolean running = new AtomicBoolean();
        Runnable turn = () -> {
            if (!running.getAndSet(true)) {
                control.execute(() -> {
                    try {
                        job.run();
                    } finally {
                        running.set(false);
                    }
                });
            }
        };
        loop.every(period, turn);
        return turn;
    }
}
