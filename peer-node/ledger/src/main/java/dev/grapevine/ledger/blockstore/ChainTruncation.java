package dev.grapevine.ledger.blockstore;

import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/**
 * Removes the newest blocks of a chain. One batch removes the blocks, and the indexes follow in slices, because they may have more rows than
 * fit into memory. The removed blocks are never read, since they may be damaged.
 */
final class ChainTruncation {
    private static final int ROWS_PER_SLICE = 100_000;
    private static final byte[] NOTHING = new byte[0];

    private final BlockStore store;

    ChainTruncation(BlockStore store) {
        this.store = store;
    }

    /** Removes the blocks from {@code height} on with their validation codes. {@link #cleanIndexes} has to follow. */
    void removeBlocks(long height) {
        long lastConfig = lastConfigBelow(height);
        store.write((open, batch) -> {
            batch.deleteRange(open.of(Table.BLOCKS), Keys.number(height), Keys.number(Long.MAX_VALUE));
            batch.deleteRange(open.of(Table.VERDICTS), Keys.number(height), Keys.number(Long.MAX_VALUE));
            BlockRows.removeNotes(open, batch, height);
            batch.put(open.of(Table.NOTES), ChainKeys.LAST_CONFIG, Keys.number(lastConfig));
            batch.put(open.of(Table.NOTES), ChainKeys.STALE_INDEXES, NOTHING);
        });
    }

    private long lastConfigBelow(long height) {
        long number = Math.min(store.lastConfig(), height - 1);
        while (number > 0 && !TransactionHeader.isConfiguration(store.load(number))) {
            number--;
        }
        return number;
    }

    /** Removes the hashes and transaction IDs of removed blocks, also after a kill has interrupted that. */
    void cleanIndexes() {
        if (store.get(Table.NOTES, ChainKeys.STALE_INDEXES).isPresent()) {
            clean(Table.HASHES);
            clean(Table.IDS);
            store.write((open, batch) -> batch.delete(open.of(Table.NOTES), ChainKeys.STALE_INDEXES));
        }
    }

    private void clean(Table index) {
        for (byte[] next = NOTHING; next != null; ) {
            next = cleanSlice(index, next);
        }
    }

    /** Returns the first key of the next slice, if there is one. The values of both indexes begin with a block number. */
    private byte @Nullable [] cleanSlice(Table index, byte[] from) {
        byte[] next = store.use(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(index))) {
                rows.seek(from);
                store.write((same, batch) -> {
                    for (int seen = 0; seen < ROWS_PER_SLICE && rows.isValid(); seen++, rows.next()) {
                        if (!ChainKeys.isBefore(rows.value(), store.height())) {
                            batch.delete(open.of(index), rows.key());
                            if (index == Table.HASHES) {
                                batch.put(
                                        open.of(Table.NOTES),
                                        ChainKeys.removedBlock(Keys.number(rows.value())),
                                        rows.key());
                            }
                        }
                    }
                });
                rows.status();
                return rows.isValid() ? rows.key() : NOTHING;
            }
        });
        return next.length == 0 ? null : next;
    }
}
