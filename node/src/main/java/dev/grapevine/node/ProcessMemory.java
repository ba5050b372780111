package dev.grapevine.node;

import dev.grapevine.base.large.HeapNeed;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.ParentBudget;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** The memory of a process for what its nodes hold for others, divided equally among them. Safe from any thread. */
final class ProcessMemory {

    /** A thread that serves a block below {@link LargeArrays#LARGE} holds a few copies of it, and no budget is charged for those. */
    private static final long HEAP_PER_THREAD = 8L * LargeArrays.LARGE;

    private static final int MIN_SERVICE_THREADS = 8;
    private static final int MAX_SERVICE_THREADS = 64;

    private final ParentBudget budget;
    private final AtomicInteger nodes = new AtomicInteger();

    ProcessMemory(ParentBudget budget) {
        this.budget = budget;
    }

    /** Returns how many threads may serve clients at once. */
    int serviceThreads() {
        return (int) Math.max(MIN_SERVICE_THREADS, Math.min(MAX_SERVICE_THREADS, budget.heap() / HEAP_PER_THREAD));
    }

    /** Returns the part of one more node, which has to close it. */
    NodeMemory claim() {
        nodes.incrementAndGet();
        return new NodeMemory();
    }

    /** The part of one node. A node that stops does not empty its queues, so closing releases what they hold. */
    final class NodeMemory implements MemoryBudget, AutoCloseable {
        private final Queue<Charge> charges = new ConcurrentLinkedQueue<>();

        /** The four accounts of gossip have the same limit. */
        @Override
        public long ofEachKind() {
            return Account.WAITING_BLOCKS.limit(budget.heap() / Math.max(1, nodes.get()));
        }

        @Override
        public long largestBlock() {
            return HeapNeed.largestBlock(budget.heap());
        }

        @Override
        public boolean isShort() {
            return LargeArrays.ofProcess().isShort();
        }

        @Override
        public Charge open(Account account) {
            Charge charge = budget.quota(account).open();
            charges.add(charge);
            return charge;
        }

        @Override
        public void close() {
            nodes.decrementAndGet();
            charges.forEach(Charge::close);
        }
    }
}
