package dev.grapevine.ledger.access;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.ledger.chain.ReadRefusedException;

/**
 * The memory that one read without a chaincode holds: its cursor and results between two turns, and its answer until that has been sent. It is
 * charged to {@link Account#QUERY_PAGES}. One thread at a time.
 */
public final class PageAccount implements AutoCloseable {

    /** Every call in flight holds about this much anyway, so large answers do not lock out small ones. */
    private static final long FREE = 16 << 10;

    private final Charge held = Account.QUERY_PAGES.quota().open();

    /**
     * Replaces the charge. An account that is the only one charged may exceed the limit.
     *
     * @throws ReadRefusedException if the accounts would hold too much
     */
    public void hold(long bytes) {
        long more = Math.max(0, bytes - FREE) - held.bytes();
        if (more < 0) {
            held.release(-more);
        } else if (more > 0 && !held.tryAdd(more)) {
            throw new ReadRefusedException("the reads in progress exceed this peer's memory quota of "
                    + Account.QUERY_PAGES.quota().limit()
                    + " bytes for queries without a chaincode, which is smaller under load; try again, ask for a"
                    + " smaller page, or give the peer a larger heap");
        }
    }

    @Override
    public void close() {
        held.close();
    }
}
