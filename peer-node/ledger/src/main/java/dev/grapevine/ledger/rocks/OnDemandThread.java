package dev.grapevine.ledger.rocks;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads for the background work of a ledger, of which a peer with many channels cannot keep one for each. */
public final class OnDemandThread {
    private static final int IDLE_SECONDS = 10;

    private OnDemandThread() {}

    /** An executor with one daemon thread, which exists only while there is work. */
    public static ThreadPoolExecutor named(String name) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
