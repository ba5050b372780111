package dev.grapevine.ledger.blockstore;

import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Allocates the array of a block that is read. A large one is charged to {@link LargeArrays}, in a way that depends on the reader. */
public enum BlockMemory {
    /** A client is refused while the memory is short. */
    CLIENT,

    /** The ledger's own threads wait for the memory, and in the end take it: the blocks that occupy it may be waiting for them. */
    LEDGER;

    /** The ledger's threads ask so many times. */
    private static final int ATTEMPTS = 100;

    /**
     * Returns a new array.
     *
     * @throws MemoryShortException if there is no memory for a client now
     * @throws ReadRefusedException if the heap is too small for the block
     */
    public byte[] allocate(long number, int size) {
        if (size < LargeArrays.LARGE) {
            return new byte[size];
        }
        return this == CLIENT
                ? BlockRows.allocate(number, size, BlockRows.Reader.CLIENT)
                : await(reader -> BlockRows.allocate(number, size, reader));
    }

    /** Repeats a read of the ledger's own threads while the memory is short. The last attempt overdraws the account. */
    static <T> T await(Function<BlockRows.Reader, T> read) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return read.apply(BlockRows.Reader.LEDGER);
            } catch (MemoryShortException e) {
                LockSupport.parkNanos(LargeArrays.RETRY.toNanos());
            }
        }
        return read.apply(BlockRows.Reader.OVERDUE_LEDGER);
    }
}
