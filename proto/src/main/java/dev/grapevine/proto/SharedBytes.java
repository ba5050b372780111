package dev.grapevine.proto;

/**
 * The bytes of one kind that a node's queues hold together. Each may have as many as are free then: so the first leaves room for others, and
 * all get the same if they want it (the dynamic threshold of Choudhury and Hahne). Whoever must go on takes one thing more than it may. On the loop
 * only.
 */
public final class SharedBytes {
    private final MemoryBudget budget;
    private long taken;

    public SharedBytes(MemoryBudget budget) {
        this.budget = budget;
    }

    public void take(long bytes) {
        taken += bytes;
    }

    public void release(long bytes) {
        taken -= bytes;
    }

    /** Returns {@link MemoryBudget#largestBlock}. */
    public long largestBlock() {
        return budget.largestBlock();
    }

    /** How many bytes a queue may hold in all. */
    public long limit(long held) {
        return Math.max(0, budget.ofEachKind() - (taken - held)) / 2;
    }
}
