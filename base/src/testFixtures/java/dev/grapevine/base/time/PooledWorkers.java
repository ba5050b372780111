package dev.grapevine.base.time;

import java.util.concurrent.Executor;

/** The workers of a real loop, over a pool that a test gives them. */
public final class PooledWorkers {
    private PooledWorkers() {}

    /** Workers whose work the pool runs, and whose results return to a loop. */
    public static Workers over(Executor pool, Scheduler loop) {
        return new PoolWorkers(pool, loop::execute);
    }
}
