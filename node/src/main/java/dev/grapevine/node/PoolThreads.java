package dev.grapevine.node;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/** Creates the threads of a pool and keeps track of them. Safe from any thread. */
final class PoolThreads implements ThreadFactory {
    private final ThreadFactory factory;
    private final Set<Thread> alive = ConcurrentHashMap.newKeySet();

    PoolThreads(ThreadFactory factory) {
        this.factory = factory;
    }

    @Override
    public Thread newThread(Runnable task) {
        return factory.newThread(() -> {
            alive.add(Thread.currentThread());
            try {
                task.run();
            } finally {
                alive.remove(Thread.currentThread());
            }
        });
    }

    /** Whether any thread computes or is in a system call, which Java does not tell apart. */
    boolean isAnyAtWork() {
        return alive.stream().anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE);
    }
}
