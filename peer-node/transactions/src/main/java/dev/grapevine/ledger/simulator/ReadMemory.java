package dev.grapevine.ledger.simulator;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The memory in which readers load and parse large values. It is granted in the order of the requests, and is held only while a thread computes,
 * so every request is granted soon. A request for more than the capacity is granted when nobody else holds any. Safe from any thread.
 */
final class ReadMemory {
    /** All peers in a process share its heap. */
    static final ReadMemory OF_HEAP = new ReadMemory(Runtime.getRuntime().maxMemory() / 4);

    private final long capacity;
    private final Set<Grant> waiting = new LinkedHashSet<>();
    private final ReentrantLock lock = new ReentrantLock();
    private long granted;

    private ReadMemory(long capacity) {
        this.capacity = capacity;
    }

    /** A request, which must be {@linkplain #release released} once whether or not it has been granted. */
    static final class Grant {
        final long bytes;
        final CompletableFuture<Boolean> ready = new CompletableFuture<>();

        private Grant(long bytes) {
            this.bytes = bytes;
        }
    }

    Grant request(long bytes) {
        Grant grant = new Grant(Math.min(bytes, capacity));
        lock.lock();
        try {
            waiting.add(grant);
        } finally {
            lock.unlock();
        }
        proceed();
        return grant;
    }

    /** Whether a grant is enough for a request of this size. */
    boolean covers(Grant grant, long bytes) {
        return grant.bytes >= Math.min(bytes, capacity);
    }

    void release(Grant grant) {
        lock.lock();
        try {
            granted -= waiting.remove(grant) ? 0 : grant.bytes;
        } finally {
            lock.unlock();
        }
        grant.ready.complete(false);
        proceed();
    }

    private void proceed() {
        List<Grant> served = new ArrayList<>();
        lock.lock();
        try {
            for (Iterator<Grant> queue = waiting.iterator(); queue.hasNext(); queue.remove()) {
                Grant next = queue.next();
                if (granted + next.bytes > capacity) {
                    break;
                }
                granted += next.bytes;
                served.add(next);
            }
        } finally {
            lock.unlock();
        }
        served.forEach(grant -> grant.ready.complete(true));
    }
}
