package dev.grapevine.chaincode.hosting;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of one proposal one at a time on a shared pool. A lane that has had its turn queues up behind the pool's other tasks, so that
 * long scans cannot occupy all threads.
 */
final class Lane implements Executor {
    private static final Logger log = LoggerFactory.getLogger(Lane.class);

    private final Executor pool;
    private final long turnNanos;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** The tasks that are queued or running. Whoever raises it from zero starts the work. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private volatile boolean begun;

    Lane(Executor pool, Duration turn) {
        this.pool = pool;
        this.turnNanos = turn.toNanos();
    }

    /** The first task runs on the calling thread, which has received the proposal and is a thread of the pool already. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() == 0) {
            boolean first = !begun;
            begun = true;
            if (first || !handOver()) {
                work();
            }
        }
    }

    private void work() {
        long start = System.nanoTime();
        do {
            try {
                tasks.remove().run();
            } catch (RuntimeException e) {
                log.error("A task of a proposal has failed", e);
            }
        } while (unfinished.decrementAndGet() > 0 && (System.nanoTime() - start < turnNanos || !handOver()));
    }

    /** Returns false if the pool refuses. The proposal must end all the same, because it holds a snapshot. */
    private boolean handOver() {
        try {
            pool.execute(this::work);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}
