package dev.grapevine.chaincode.conversation;

import dev.grapevine.chaincode.definition.PackageId;

/** The memory that a chaincode makes this peer hold for one proposal. Once a charge has failed, all further charges fail. Safe from any thread. */
public final class MemoryAccount implements AutoCloseable {
    /** Bytes that the objects around one message, key or result take. */
    private static final int OVERHEAD = 128;

    private final FairLimit limit;
    private final PackageId chaincode;
    private long held;
    private boolean exhausted;

    /** Ends the transaction, unlike an {@code EndorsementException}, which the chaincode is told and may ignore. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException(PackageId chaincode) {
            super(
                    "the transactions of chaincode " + chaincode
                            + " exceed this peer's memory quota for one chaincode; use pagination and smaller writes,"
                            + " or give the peer a larger heap",
                    null,
                    false,
                    false);
        }
    }

    MemoryAccount(FairLimit limit, PackageId chaincode) {
        this.limit = limit;
        this.chaincode = chaincode;
    }

    /**
     * Charges for one message, key or result.
     *
     * @return the amount to {@link #refund} when the bytes are no longer held
     * @throws ExceededException if the chaincode holds too much
     */
    synchronized long charge(int bytes) {
        long amount = (long) bytes + OVERHEAD;
        exhausted = exhausted || !limit.take(chaincode, amount);
        if (exhausted) {
            throw new ExceededException(chaincode);
        }
        held += amount;
        return amount;
    }

    synchronized void refund(long amount) {
        long returned = Math.min(amount, held);
        held -= returned;
        limit.give(chaincode, returned);
    }

    @Override
    public synchronized void close() {
        refund(held);
        exhausted = true;
    }
}
