package dev.grapevine.base.memory;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that one holder, such as a call or a queue, has charged to an account. One thread at a time may change the
 * amount, and any thread may close the charge. Only {@link #tryAdd} and {@link #isExcessive} can take a lock.
 */
public final class Charge implements AutoCloseable {
    /** The parent never refuses a holder this many bytes, so large calls cannot lock out ordinary ones. */
    static final int SMALL = 16 << 10;

    /** A holder that evicts keeps this fraction of its account's limit, whatever the others hold. */
    private static final int KEPT_DIVISOR = 8;

    private static final long CLOSED = Long.MIN_VALUE;

    private final Quota quota;
    private final @Nullable Object user;
    private final AtomicLong held = new AtomicLong();

    Charge(Quota quota, @Nullable Object user) {
        this.quota = quota;
        this.user = user;
    }

    /** Returns the charged bytes, which are 0 once the charge is closed. */
    public long bytes() {
        long bytes = held.get();
        return bytes == CLOSED ? 0 : bytes;
    }

    /** Charges bytes without checking any limit. A closed charge ignores this. */
    public void add(long bytes) {
        if (held.getAndAccumulate(bytes, (before, more) -> before == CLOSED ? CLOSED : before + more) != CLOSED) {
            quota.add(user, bytes);
        }
    }

    public void release(long bytes) {
        add(-bytes);
    }

    /**
     * Charges bytes if they fit the account and the parent budget, and otherwise counts a refusal. The only holder of
     * an account may exceed the account's limit, because waiting would not help it, unless it has only a user's share.
     */
    public boolean tryAdd(long bytes) {
        boolean isSmall = bytes() + bytes <= SMALL;
        ParentBudget parent = quota.parent();
        // Reclaiming takes the locks of other holders, so it happens outside the parent's lock.
        if (fitsAccount(bytes) && (isSmall || parent.makeRoom(quota, bytes))) {
            synchronized (parent) {
                if (fitsAccount(bytes) && (isSmall || parent.shortfall(quota, bytes) <= 0)) {
                    add(bytes);
                    return true;
                }
            }
        }
        countRefusal();
        return false;
    }

    /** Returns whether a holder that cannot refuse arriving bytes has to evict some of them. */
    public boolean isExcessive() {
        return bytes() > quota.limit() / KEPT_DIVISOR
                && !(fitsAccount(0) && quota.parent().makeRoom(quota, 0));
    }

    /** Returns whether such a holder could take further bytes without evicting any, and without reclaiming memory. */
    public boolean couldTake(long bytes) {
        return bytes() + bytes <= quota.limit() / KEPT_DIVISOR || (fitsAccount(bytes) && quota.fitsParent(bytes));
    }

    private boolean fitsAccount(long bytes) {
        long used = quota.used();
        return user == null ? used + bytes <= quota.limit() || used == bytes() : quota.fitsShare(user, bytes);
    }

    /** Counts work that this holder has refused, delayed or evicted by its own rule. */
    public void countRefusal() {
        quota.countRefusal();
    }

    /** Releases all bytes for good. */
    @Override
    public void close() {
        long bytes = held.getAndSet(CLOSED);
        if (bytes != CLOSED && bytes != 0) {
            quota.add(user, -bytes);
        }
    }
}
