package dev.grapevine.ledger.rocks;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LevelMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/** Removes deleted rows from a database's files, which RocksDB might never do by itself. The methods block, and may take long. */
public final class ManualCompaction implements AutoCloseable {
    /** Seconds to wait for simulations that still read the state from before a removal. */
    private static final int PATIENCE = 60;

    /** The remaining blocks are rewritten if that frees at least one byte for every so many. */
    private static final int REWRITE_RATIO = 4;

    /** RocksDB's answers if a background compaction is moving a file, or has just moved it. */
    private static final Set<Status.Code> TAKEN = Set.of(Status.Code.Aborted, Status.Code.InvalidArgument);

    private final ChannelDatabase database;
    private final Footprint footprint;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)
            .setExclusiveManualCompaction(false);
    /** These options rewrite a file of the last level only if rows from above are merged into it. */
    private final CompactRangeOptions merging = new CompactRangeOptions().setExclusiveManualCompaction(false);

    public ManualCompaction(ChannelDatabase database) {
        this.database = database;
        this.footprint = new Footprint(database);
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
     * Removes the deleted and overwritten rows with some prefixes from the files. It rewrites only the files that overlap these prefixes, and
     * the files that those are merged with on their way to the last level.
     */
    public void rewriteRows(Table table, List<byte[]> sortedPrefixes) {
        List<KeySpan> spans = KeySpan.covering(sortedPrefixes, footprint.levels(table));
        spans.forEach(span -> compact(table, span, merging));
        // A file may have reached the last level without a merge, or while a reader needed its old rows. Only a
        // compaction that has kept no such rows sets all sequence numbers to zero.
        List<LevelMetaData> levels = footprint.levels(table);
        for (SstFileMetaData file : levels.get(levels.size() - 1).files()) {
            if (file.largestSeqno() != 0) {
                spans.forEach(span -> span.within(file).ifPresent(part -> compact(table, part, options)));
            }
        }
    }

    private void compact(Table table, KeySpan span, CompactRangeOptions how) {
        database.writeFiles(open -> open.db().compactRange(open.of(table), span.first, span.last, how));
    }

    /**
     * Deletes the files that hold only deleted blocks below a number. Unlike a compaction, this needs no flush and so hardly any free space. The
     * deletion of the blocks must be durable, and no reader may still see them.
     */
    public void deleteFilesBelow(long first) {
        byte[] from = Keys.number(0);
        byte[] to = Keys.number(first);
        // A deleted file may hold the tombstone for rows in a file that stays.
        Runnable sync = database.laterSync();
        database.write((open, batch) -> batch.deleteRange(open.of(Table.BLOCKS), from, to));
        sync.run();
        leaveLevelZero(first);
        database.writeFiles(open -> open.db().deleteFilesInRanges(open.of(Table.BLOCKS), List.of(from, to), false));
    }

    /** RocksDB deletes no file of level 0 by its range. These files have only keys, so they are small. */
    private void leaveLevelZero(long first) {
        List<LevelMetaData> levels = footprint.levels(Table.BLOCKS);
        List<String> names = levels.get(0).files().stream()
                .filter(file -> Footprint.isBelow(file, first))
                .map(SstFileMetaData::fileName)
                .toList();
        if (!names.isEmpty()) {
            database.run(open -> rewriteFiles(open, Table.BLOCKS, names, levels.size() - 1));
        }
    }

    /** Compacts some files into a level. Returns false if a background compaction has taken one of them. */
    static boolean rewriteFiles(RocksTables open, Table table, List<String> names, int level) throws RocksDBException {
        try (CompactionOptions asConfigured =
                new CompactionOptions().setCompression(CompressionType.DISABLE_COMPRESSION_OPTION)) {
            open.db().compactFiles(asConfigured, open.of(table), names, level, 0, null);
            return true;
        } catch (RocksDBException e) {
            if (e.getStatus() == null || !TAKEN.contains(e.getStatus().getCode())) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Flushes the memtables, and frees the space of the deleted blocks below a number. RocksDB deletes a blob file once all its blocks are
     * deleted, which costs no copying. The file that also has remaining blocks stays, unless it wastes much in relation to them.
     *
     * @param fits whether the disk has room for a copy of so many bytes
     */
    public void freeBlocksBelow(long first, LongPredicate fits) {
        database.writeFiles(open -> {
            open.flush();
            open.db().compactRange(open.of(Table.BLOCKS), Keys.number(0), Keys.number(first), options);
            long garbage = footprint.blobGarbage();
            long remaining = footprint.blobBytes() - garbage;
            if (garbage > 0 && garbage * REWRITE_RATIO >= remaining && fits.test(remaining)) {
                moveBlobs(open, true);
                try {
                    open.db().compactRange(open.of(Table.BLOCKS), null, null, options);
                } finally {
                    moveBlobs(open, false);
                }
            }
        });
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
        merging.setCanceled(true);
    }

    /** Call this when no compaction can run any more. */
    @Override
    public void close() {
        options.close();
        merging.close();
    }
}
