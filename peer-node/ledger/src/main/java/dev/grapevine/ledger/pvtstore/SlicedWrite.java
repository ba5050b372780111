package dev.grapevine.ledger.pvtstore;

import java.util.ArrayList;
import java.util.List;

/** Writes any number of changes in batches of a bounded size, since a batch and its copy in the memtable are outside the heap. The caller holds the commit lock. */
final class SlicedWrite {
    static final int BATCH_BYTES = 4 << 20;

    /** Each change counts as at least this large, for its keys and its rows in indexes. */
    private static final int LEAST_BYTES = 1024;

    private final PrivateTables tables;
    private final List<PrivateTables.Change> pending = new ArrayList<>();
    private long bytes;

    SlicedWrite(PrivateTables tables) {
        this.tables = tables;
    }

    /** Queues a change, after writing the earlier ones if it does not fit beside them. */
    void add(long size, PrivateTables.Change change) {
        long charge = Math.max(size, LEAST_BYTES);
        if (!pending.isEmpty() && bytes + charge > BATCH_BYTES) {
            flush();
            // Unsynced pages count towards a container's memory limit too.
            tables.chain.laterSync().run();
        }
        pending.add(change);
        bytes += charge;
    }

    /** Writes the queued changes. */
    void flush() {
        if (!pending.isEmpty()) {
            tables.write(changes -> {
                for (PrivateTables.Change change : pending) {
                    change.add(changes);
                }
            });
        }
        pending.clear();
        bytes = 0;
    }
}
