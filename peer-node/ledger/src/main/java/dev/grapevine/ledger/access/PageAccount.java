package dev.grapevine.ledger.access;

import dev.grapevine.ledger.chain.ReadRefusedException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that one read without a chaincode holds: its cursor and results between two turns, and its answer until that has been sent. All
 * accounts of a process share an eighth of the heap. One thread at a time.
 */
public final class PageAccount implements AutoCloseable {
    private static final long CAPACITY = Runtime.getRuntime().maxMemory() / 8;

    /** Every call in flight holds about this much anyway, so large answers do not lock out small ones. */
    private static final long FREE = 16 << 10;

    private static final AtomicLong TOTAL = new AtomicLong();

    private long held;

    /**
     * Replaces the charge. An account that is the only one charged may exceed the limit.
     *
     * @throws ReadRefusedException if the accounts would hold too much
     */
    public void hold(long bytes) {
        long charge = Math.max(0, bytes - FREE);
        TOTAL.updateAndGet(total -> {
            long others = total - held;
            if (charge > held && others > 0 && others + charge > CAPACITY) {
                throw new ReadRefusedException("the reads in progress exceed this peer's memory quota of " + CAPACITY
                        + " bytes for queries without a chaincode; try again, ask for a smaller page, or give the peer"
                        + " a larger heap");
            }
            return others + charge;
        });
        held = charge;
    }

    @Override
    public void close() {
        hold(0);
    }
}
