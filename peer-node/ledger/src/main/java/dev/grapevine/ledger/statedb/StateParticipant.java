package dev.grapevine.ledger.statedb;

import dev.grapevine.ledger.store.ValidatedBlock;
import org.rocksdb.RocksDBException;

/**
 * Data that is derived from the state and has to change together with it, such as private values and indexes. A participant sees every
 * write of the state and adds its own rows to the same batch, so that a crash leaves either both or neither.
 *
 * <p>The writes include those of a commit, a snapshot import and a rebuild, and private data that arrives late.
 */
@FunctionalInterface
public interface StateParticipant {
    /**
     * Adds this participant's rows to a write. The caller holds the commit lock, and the database still shows the state before the write.
     * Participants are called in the order of their registration, and each sees the private values that earlier ones have reported.
     */
    void follow(StateWrite write) throws RocksDBException;

    /**
     * Does those parts of a block's work ahead of its batch that grow with the stored data. The caller holds the commit lock. A crash may keep any
     * number of these writes without the block, and this method is then called again.
     */
    default void prepare(ValidatedBlock block) {}

    /** Reloads whatever is cached in memory. The database was reopened after a disk error, and may have lost its last unsynced writes. */
    default void reopened() {}
}
