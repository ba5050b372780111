package dev.grapevine.ledger.blockstore;

import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;

/** Counts how often the calling thread reads a block from a blob file. */
public final class BlockReads {
    private BlockReads() {}

    public static long during(BlockStore store, Runnable action) {
        return store.use(open -> {
            open.db().setPerfLevel(PerfLevel.ENABLE_COUNT);
            PerfContext counts = open.db().getPerfContext();
            counts.reset();
            action.run();
            return counts.getBlobReadCount();
        });
    }
}
