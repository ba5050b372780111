package dev.grapevine.chaincode.conversation;

import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.chaincode.definition.PackageId;

/** The memory that a chaincode makes this peer hold for one proposal. Once a charge has failed, all further charges fail. Safe from any thread. */
public final class MemoryAccount implements AutoCloseable {
    /** Bytes that the objects around one message, key or result take. */
    private static final int OVERHEAD = 128;

    private final Quota quota;
    private final PackageId chaincode;
    private final Charge held;
    private boolean exhausted;
    private boolean isTooLarge;

    /** Ends the transaction, unlike an {@code EndorsementException}, which the chaincode is told and may ignore. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** @param isTemporary whether the transaction would fit without the others */
        ExceededException(PackageId chaincode, boolean isTemporary) {
            super(
                    "the transactions of chaincode " + chaincode
                            + " exceed this peer's memory quota for one chaincode"
                            + (isTemporary ? ", which is smaller under load; try again," : ";")
                            + " use pagination and smaller writes, or give the peer a larger heap",
                    null,
                    false,
                    false);
        }
    }

    MemoryAccount(Quota quota, ChaincodeStream stream) {
        this.quota = quota;
        this.chaincode = stream.id();
        this.held = quota.open(stream);
    }

    /**
     * Charges for one message, key or result.
     *
     * @return the amount to {@link #refund} when the bytes are no longer held
     * @throws ExceededException if the chaincode holds too much
     */
    synchronized long charge(long bytes) {
        long amount = bytes + OVERHEAD;
        exhausted = exhausted || !held.tryAdd(amount);
        if (exhausted) {
            isTooLarge |= held.bytes() + amount > quota.limit() / 2;
            throw new ExceededException(chaincode, !isTooLarge);
        }
        return amount;
    }

    synchronized void refund(long amount) {
        held.release(Math.min(amount, held.bytes()));
    }

    @Override
    public synchronized void close() {
        held.close();
        exhausted = true;
    }
}
