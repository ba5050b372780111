package dev.grapevine.base.memory;

import dev.grapevine.base.Shares;

/**
 * The bytes of one kind that a node's queues hold together. Each may have as many as are free then: so the first leaves room for others, and
 * all get the same if they want it (the dynamic threshold of Choudhury and Hahne). Whoever must go on takes one thing more than it may. On the loop
 * only.
 */
public final class SharedBytes {
    private final MemoryBudget budget;
    private final Charge taken;

    /** Creates the bytes of the blocks that wait for their commit. */
    public SharedBytes(MemoryBudget budget) {
        this(budget, Account.WAITING_BLOCKS);
    }

    public SharedBytes(MemoryBudget budget, Account account) {
        this.budget = budget;
        this.taken = budget.open(account);
    }

    public void take(long bytes) {
        taken.add(bytes);
    }

    public void release(long bytes) {
        taken.release(bytes);
    }

    /** Counts a message or block that a queue has dropped for lack of memory. */
    public void countRefusal() {
        taken.countRefusal();
    }

    /** Returns {@link MemoryBudget#largestBlock}. */
    public long largestBlock() {
        return budget.largestBlock();
    }

    /** How many bytes a queue may hold in all. */
    public long limit(long held) {
        return Shares.limit(budget.ofEachKind(), taken.bytes() - held);
    }
}
