package dev.grapevine.ledger.simulator;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The memory in which readers load and parse large values. It is granted in the order of the requests, and is held only while a thread computes,
 * so every request is granted soon. A request for more than the capacity is granted when nobody else holds any. A request is
 * refused if the parent budget has no room although no other reader holds any. Safe from any thread.
 *
 * <p>Memory that a query holds while it waits for a client or a chaincode could stay in use indefinitely. That memory is therefore charged to a
 * quota, which refuses a query instead of queueing it.
 */
final class ReadMemory {
    /** All peers in a process share its heap. */
    static final ReadMemory OF_HEAP = new ReadMemory(Account.VALUE_READS.quota());

    private final Quota quota;
    private final Set<Grant> waiting = new LinkedHashSet<>();
    private final ReentrantLock lock = new ReentrantLock();

    ReadMemory(Quota quota) {
        this.quota = quota;
    }

    /** A request, which must be {@linkplain #release released} once whether or not it has been granted. */
    static final class Grant {
        final long bytes;

        /** Completes with whether the request has been granted. */
        final CompletableFuture<Boolean> ready = new CompletableFuture<>();

        private final Charge charge;

        private Grant(long bytes, Charge charge) {
            this.bytes = bytes;
            this.charge = charge;
        }
    }

    Grant request(long bytes) {
        Grant grant = new Grant(Math.min(bytes, quota.limit()), quota.open());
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
        return grant.bytes >= Math.min(bytes, quota.limit());
    }

    void release(Grant grant) {
        lock.lock();
        try {
            waiting.remove(grant);
            grant.charge.close();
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
                if (quota.used() + next.bytes > quota.limit()
                        || (!next.charge.tryAdd(next.bytes) && quota.used() > 0)) {
                    break;
                }
                served.add(next);
            }
        } finally {
            lock.unlock();
        }
        served.forEach(grant -> grant.ready.complete(grant.charge.bytes() > 0));
    }
}
