package dev.grapevine.proto.memory;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The state of one {@link Account} in a {@link ParentBudget}. This class is thread-safe. */
public final class Quota {
    private final ParentBudget parent;
    private final Account account;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private volatile @Nullable LongConsumer reclaimer;

    Quota(ParentBudget parent, Account account) {
        this.parent = parent;
        this.account = account;
    }

    /** Returns an account in a separate budget, whose size gives the account this limit. */
    public static Quota separate(Account account, long limit) {
        return new ParentBudget(limit * account.divisor()).quota(account);
    }

    public Account account() {
        return account;
    }

    public long limit() {
        return account.limit(parent.heap());
    }

    public long used() {
        return used.get();
    }

    public long refusals() {
        return refusals.get();
    }

    /** Returns whether the parent budget has room for a further charge without reclaiming memory. */
    public boolean fitsParent(long bytes) {
        return parent.shortfall(this, bytes) <= 0;
    }

    /** Returns an empty charge for a new holder. */
    public Charge open() {
        return new Charge(this);
    }

    /** Counts work that was refused, delayed or evicted for lack of memory. */
    public void countRefusal() {
        refusals.incrementAndGet();
    }

    /**
     * Sets the code that frees this account's memory before the parent refuses a charge.
     *
     * @param freeing receives the number of missing bytes. It runs on any thread, under the locks of other holders
     */
    public void reclaimWith(LongConsumer freeing) {
        reclaimer = freeing;
    }

    /** Tries to free memory, and returns false if this account has no way to do so. */
    boolean reclaim(long bytes) {
        LongConsumer freeing = reclaimer;
        if (freeing != null) {
            freeing.accept(bytes);
        }
        return freeing != null;
    }

    ParentBudget parent() {
        return parent;
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }
}
