package dev.grapevine.base.memory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The state of one {@link Account} in a {@link ParentBudget}. This class is thread-safe. */
public final class Quota {
    private final ParentBudget parent;
    private final Account account;
    private final AtomicLong used = new AtomicLong();
    private final Map<Object, Long> byUser = new ConcurrentHashMap<>();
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
        return new Charge(this, null);
    }

    /** Returns an empty charge that counts towards the {@linkplain #fitsShare share} of a user, such as a connection or a chaincode. */
    public Charge open(Object user) {
        return new Charge(this, user);
    }

    public long usedBy(Object user) {
        return byUser.getOrDefault(user, 0L);
    }

    /** A user may hold only as much as is still free. That is half of what the others leave, as in {@code Shares}, or one large amount. */
    public boolean fitsShare(Object user, long bytes) {
        return usedBy(user) + bytes <= limit() - used();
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

    void add(@Nullable Object user, long bytes) {
        used.addAndGet(bytes);
        if (user != null && bytes != 0) {
            byUser.merge(user, bytes, (before, more) -> before + more == 0 ? null : before + more);
        }
    }
}
