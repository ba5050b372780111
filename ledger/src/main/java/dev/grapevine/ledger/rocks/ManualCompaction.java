package dev.grapevine.ledger.rocks;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/** Removes deleted rows from a database's files, which RocksDB might never do by itself. The methods block, and may take long. */
public final class ManualCompaction implements AutoCloseable {
    /** Seconds to wait for simulations that still read the state from before a removal. */
    private static final int PATIENCE = 60;

    /** The remaining blocks are rewritten if that frees at least one byte for every so many. */
    private static final int REWRITE_RATIO = 4;

    private final ChannelDatabase database;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)
            .setExclusiveManualCompaction(false);

    public ManualCompaction(ChannelDatabase database) {
        this.database = database;
    }

    /** Waits for the snapshots that are open now, since a compaction keeps whatever they can see. Returns false if they stay open. */
    public boolean awaitReaders() {
        long sequence = database.use(open -> open.db().getLatestSequenceNumber());
        try {
            for (int second = 0; second < PATIENCE; second++) {
                long oldest = database.use(open -> open.db().getLongProperty("rocksdb.oldest-snapshot-sequence"));
                if (oldest == 0 || oldest >= sequence) {
                    return true;
                }
                if (cancelled.await(1, TimeUnit.SECONDS)) {
                    return false;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Flushes the memtables, which deletes the WAL, and rewrites whole tables. */
    public void rewrite(Table... tables) {
        database.writeFiles(open -> {
            open.flush();
            for (Table table : tables) {
                open.db().compactRange(open.of(table), null, null, options);
            }
        });
    }

    /**
     * Frees the space of the deleted blocks below a number. RocksDB deletes a blob file once all its blocks are deleted, which costs no
     * copying. The file that also has remaining blocks stays, unless it wastes much in relation to them.
     *
     * @return the size of the blob files that remain
     */
    public long freeBlocksBelow(long first) {
        database.writeFiles(open -> {
            open.flush();
            open.db().compactRange(open.of(Table.BLOCKS), Keys.number(0), Keys.number(first), options);
            long garbage = open.db().getLongProperty(open.of(Table.BLOCKS), "rocksdb.live-blob-file-garbage-size");
            if (garbage > 0 && garbage * REWRITE_RATIO >= blobBytes(open) - garbage) {
                moveBlobs(open, true);
                try {
                    open.db().compactRange(open.of(Table.BLOCKS), null, null, options);
                } finally {
                    moveBlobs(open, false);
                }
            }
        });
        return database.use(ManualCompaction::blobBytes);
    }

    private static long blobBytes(RocksTables open) throws RocksDBException {
        return open.db().getLongProperty(open.of(Table.BLOCKS), "rocksdb.live-blob-file-size");
    }

    private static void moveBlobs(RocksTables open, boolean move) throws RocksDBException {
        open.db()
                .setOptions(
                        open.of(Table.BLOCKS),
                        MutableColumnFamilyOptions.builder()
                                .setEnableBlobGarbageCollection(move)
                                .setBlobGarbageCollectionAgeCutoff(1)
                                .build());
    }

    /** Interrupts the running compaction and all later ones. From any thread. */
    public void cancel() {
        cancelled.countDown();
        options.setCanceled(true);
    }

    /** Call this when no compaction can run any more. */
    @Override
    public void close() {
        options.close();
    }
}
