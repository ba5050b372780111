package dev.grapevine.ledger.rocks;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.lifecycle.Condition;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.rocksdb.LevelMetaData;
import org.rocksdb.SstFileMetaData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges neighbouring small table files. Every flush writes a file for each column family. Where the keys are block numbers, these files never
 * overlap, so RocksDB moves them to the last level unchanged and keeps them for good.
 */
public final class SmallTables {
    private static final Logger LOG = LoggerFactory.getLogger(SmallTables.class);
    private static final long SMALL_BYTES = 1 << 20;

    /** Files are merged as soon as they have this size together, so that no merge takes long. */
    private static final long MERGED_BYTES = 4 << 20;

    /** Fewer files of less than that size wait for more. */
    private static final int MIN_FILES = 8;

    /**
     * So many of the oldest files of the blocks' keys stay apart. On a full disk, a pruning deletes them one by one with their blob files, until it
     * has room for a flush.
     */
    static final int UNMERGED_BLOCK_FILES = 32;

    /** In an upper level of these tables, a merged file could overlap much of the last level, all of which the next purge would rewrite. */
    private static final Set<Table> ERASED_BY_RANGE = Set.of(Table.PRIVATE_SETS, Table.PRIVATE_KEYS);

    /** Commits must not run out of space meanwhile. */
    private static final long RESERVE_BYTES = 256L << 20;

    private final ChannelDatabase database;
    private final BooleanSupplier isPruned;
    private final Executor background;
    private final AtomicBoolean isQueued = new AtomicBoolean();

    private SmallTables(ChannelDatabase database, BooleanSupplier isPruned, Executor background) {
        this.database = database;
        this.isPruned = isPruned;
        this.background = background;
    }

    /**
     * Merges a database's files now, and again whenever it has grown.
     *
     * @param isPruned whether blocks have been pruned. Their files then stay apart, because each of them will be among the oldest one day
     */
    public static void watch(ChannelDatabase database, BooleanSupplier isPruned, Executor background) {
        SmallTables tables = new SmallTables(database, isPruned, background);
        database.onGrowth(tables::schedule);
        tables.schedule();
    }

    private void schedule() {
        try {
            if (!isQueued.getAndSet(true)) {
                background.execute(this::mergeAll);
            }
        } catch (RejectedExecutionException stopping) {
            // This runs within a write, which must not fail for that.
            isQueued.set(false);
        }
    }

    private void mergeAll() {
        isQueued.set(false);
        try {
            for (Table table : Table.values()) {
                if (table != Table.BLOCKS || !isPruned.getAsBoolean()) {
                    List<LevelMetaData> levels = new Footprint(database).levels(table);
                    // RocksDB compacts level 0 by itself.
                    int top = ERASED_BY_RANGE.contains(table) ? levels.size() - 1 : 1;
                    levels.stream().skip(top).forEach(level -> mergeRuns(table, level));
                }
            }
        } catch (RuntimeException e) {
            database.ifOpen(open -> LOG.warn(
                    "Cannot merge small table files: directory={} reason={}",
                    database.directory(),
                    Printable.reason(e)));
        }
    }

    /** The files of a level are in the order of their keys. */
    private void mergeRuns(Table table, LevelMetaData level) {
        List<SstFileMetaData> files = level.files();
        int start = table == Table.BLOCKS ? UNMERGED_BLOCK_FILES : 0;
        while (start < files.size()) {
            int end = start;
            long bytes = 0;
            for (; end < files.size() && files.get(end).size() < SMALL_BYTES && bytes < MERGED_BYTES; end++) {
                bytes += files.get(end).size();
            }
            if (end - start >= MIN_FILES || bytes >= MERGED_BYTES) {
                rewrite(database, table, files.subList(start, end), level.level());
            }
            start = Math.max(end, start + 1);
        }
    }

    /**
     * Rewrites neighbouring files of a level as one, and returns false if that is not possible now. A compaction that meets damage or a full disk
     * would stop all writes. A file of level 0 has its filter pinned in the cache, and is left to RocksDB.
     */
    public static boolean rewrite(ChannelDatabase database, Table table, List<SstFileMetaData> files, int level) {
        long bytes = files.stream().mapToLong(SstFileMetaData::size).sum();
        List<String> names = files.stream().map(SstFileMetaData::fileName).toList();
        return level > 0
                && !database.conditions().has(Condition.DAMAGED)
                && Footprint.freeBytes(database.directory()) >= bytes + RESERVE_BYTES
                && database.use(open -> ManualCompaction.rewriteFiles(open, table, names, level));
    }
}
