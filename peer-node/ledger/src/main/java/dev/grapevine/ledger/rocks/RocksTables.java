package dev.grapevine.ledger.rocks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Filter;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.Options;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open database of one channel: its tables and how RocksDB is told to keep them. */
public final class RocksTables implements DatabaseMemory.Database, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RocksTables.class);
    private static final long MIB = 1L << 20;

    /** A table that is hardly written to takes no more memory at once than this. */
    private static final long ARENA_BLOCK = 64L << 10;

    /** RocksDB takes off so many files for other uses, and does not begin with fewer than twice as many. */
    private static final int OTHER_FILES = 10;

    /** Bits of a key in its table's filter: one search in a hundred for what is not there goes to the disk. */
    private static final int BITS_OF_FILTER = 10;

    /**
     * A data block ends before a row that does not fit, even if it is this empty. Otherwise small rows share a block with a following value of
     * megabytes, which the cache does not keep, and each read of them loads that value. With 100, RocksDB would never end a block early.
     */
    private static final int EMPTY_PERCENT_OF_BLOCK = 99;

    /** A range query takes about a millisecond to step over so many tombstones. */
    private static final int TOMBSTONE_RUN = 8192;

    /**
     * The ratio between the levels of the tables that grow with every transaction. Their keys are random, so a compaction rewrites about this
     * many times what it moves down. For the same reason, their first level is only a few times as large as level 0.
     */
    private static final int LEVEL_RATIO = 6;

    /** Any full memtable flushes all of them. These are large, so that the limit of {@link DatabaseMemory} usually comes first. */
    private static final long GROWING_MEMTABLE = 32 * MIB;

    /** A query reads the history in ranges. Larger data blocks compress better, and a compaction has fewer of them to handle. */
    private static final long HISTORY_BLOCK = 16L << 10;

    private final DatabaseMemory memory = DatabaseMemory.ofProcess();
    private final DBOptions options = trackingLogs()
            .setCreateMissingColumnFamilies(true)
            // The log stays in this process until it is flushed and synced in one go: no write reaches the disk twice,
            // and a forgotten sync would lose blocks to a mere SIGKILL, not only to a power cut.
            .setManualWalFlush(true)
            // A power cut spoils what was not synced, wherever in the log. The chain's noted height tells whether
            // all synced blocks survived.
            .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
            // The log keeps its buffer for good, and by default that grows to a megabyte in every channel.
            .setWritableFileMaxBufferSize(MIB / 4)
            .setAtomicFlush(true)
            .setMaxTotalWalSize(128 * MIB)
            // A quarter of the jobs flush. The others compact, in threads that all databases share.
            .setMaxBackgroundJobs(Math.max(2, Runtime.getRuntime().availableProcessors() / 2))
            // The fewest that it takes: a part of the tables that it opens now stays open for good. The rest is for
            // shareFiles.
            .setMaxOpenFiles(2 * OTHER_FILES)
            .setTableCacheNumshardbits(0)
            // It would begin sixteen threads for each table to look into a handful of files.
            .setMaxFileOpeningThreads(1)
            .setWriteBufferManager(memory.writeBuffers())
            // Space is taken as it is needed: set aside for log and index, it is 39 MB for a channel without blocks.
            .setAllowFAllocate(false)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(MIB)
            .setKeepLogFileNum(2);
    private final Filter filter = new BloomFilter(BITS_OF_FILTER);
    private final ColumnFamilyOptions small = new ColumnFamilyOptions()
            .setWriteBufferSize(8 * MIB)
            .setArenaBlockSize(ARENA_BLOCK)
            .setCompressionType(CompressionType.NO_COMPRESSION)
            .setTableFormatConfig(cached());
    /** For the history of keys, which repeats the values of the blocks. Private data is never compressed. */
    private final ColumnFamilyOptions compressed =
            new ColumnFamilyOptions(small).setCompressionType(CompressionType.LZ4_COMPRESSION);
    /** No commit reads the history, so more of its files may wait in level 0. */
    private final ColumnFamilyOptions history = growing(new ColumnFamilyOptions(compressed), 256 * MIB)
            .setLevel0FileNumCompactionTrigger(8)
            .setTableFormatConfig(cached().setBlockSize(HISTORY_BLOCK));
    /** For tables that are asked for single keys, many of which are not there. */
    private final ColumnFamilyOptions keyed = new ColumnFamilyOptions()
            .setWriteBufferSize(16 * MIB)
            .setArenaBlockSize(ARENA_BLOCK)
            .setCompressionType(CompressionType.NO_COMPRESSION)
            // A small filter spares most searches for a new key or id the way through the memtable.
            .setMemtablePrefixBloomSizeRatio(0.002)
            .setMemtableWholeKeyFiltering(true)
            .setTableFormatConfig(cached().setFilterPolicy(filter));

    /** Only the last level of the state, which has most of it, is compressed. A flush so needs no further copy of a large value. */
    private final ColumnFamilyOptions state = growing(compactingDeletions(keyed), 128 * MIB)
            .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION);

    private final ColumnFamilyOptions ids = growing(new ColumnFamilyOptions(keyed), 32 * MIB);

    /** An erasure rewrites level 0, the level below it, and the files that overlap a purged row, so all of them are small. */
    private final ColumnFamilyOptions privateSets =
            new ColumnFamilyOptions(keyed).setMaxBytesForLevelBase(16 * MIB).setTargetFileSizeBase(8 * MIB);

    /** A file of hashed keys overlaps several files of the next level, so these begin smaller, and grow with each level. */
    private final ColumnFamilyOptions privateKeys =
            new ColumnFamilyOptions(privateSets).setTargetFileSizeBase(2 * MIB).setTargetFileSizeMultiplier(2);

    /**
     * For a table whose keys must not reach the manifest, which has the first and the last key of every file. With one level, a compaction never
     * splits its output, so every file begins and ends with the two rows that each write of this table includes.
     */
    private final ColumnFamilyOptions unsplit = new ColumnFamilyOptions(small)
            .setCompactionStyle(CompactionStyle.UNIVERSAL)
            .setNumLevels(1);

    /** Blocks are compressed before they get here, which also shrinks the WAL and the memtable. */
    private final ColumnFamilyOptions large = new ColumnFamilyOptions()
            .setWriteBufferSize(32 * MIB)
            .setArenaBlockSize(ARENA_BLOCK)
            .setCompressionType(CompressionType.NO_COMPRESSION)
            // Blocks go to blob files: compactions then move keys of eight bytes instead of megabytes.
            .setEnableBlobFiles(true)
            .setMinBlobSize(0)
            // Pruning frees whole files.
            .setBlobFileSize(64 * MIB);

    private final List<ColumnFamilyHandle> handles = new ArrayList<>();
    private final Map<Table, ColumnFamilyHandle> tables = new EnumMap<>(Table.class);
    private final RocksDB db;
    private int openTables = OTHER_FILES;
    /** Held while another database's thread uses this one. */
    private final Lock closing = new ReentrantLock();

    private boolean closed;

    private RocksTables(Path folder) throws RocksDBException {
        // Where a database has lost the file that names the others, RocksDB would begin a new one and delete them.
        options.setCreateIfMissing(isEmpty(folder));
        List<byte[]> obsolete = obsolete(folder);
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        for (Table table : Table.values()) {
            descriptors.add(new ColumnFamilyDescriptor(table.utf8(), optionsOf(table)));
        }
        obsolete.forEach(name -> descriptors.add(new ColumnFamilyDescriptor(name, small)));
        try {
            db = RocksDB.open(options, folder.toString(), descriptors, handles);
        } catch (RocksDBException e) {
            closeOptions();
            throw e;
        }
        Iterator<ColumnFamilyHandle> inOrder = handles.iterator();
        for (Table table : Table.values()) {
            tables.put(table, inOrder.next());
        }
    }

    /**
     * Indexes and filters count towards the cache, so their memory does not grow with the ledger. They are partitioned, so a lookup that misses
     * the cache reads a few kilobytes of them, and not a megabyte.
     */
    private BlockBasedTableConfig cached() {
        return new BlockBasedTableConfig()
                .setBlockSizeDeviation(EMPTY_PERCENT_OF_BLOCK)
                .setBlockCache(memory.cache())
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setPinTopLevelIndexAndFilter(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
    }

    private static ColumnFamilyOptions growing(ColumnFamilyOptions options, long firstLevelBytes) {
        return options.setWriteBufferSize(GROWING_MEMTABLE)
                .setMaxBytesForLevelBase(firstLevelBytes)
                .setMaxBytesForLevelMultiplier(LEVEL_RATIO);
    }

    /** Returns the number of files in level 0 at which RocksDB compacts a table. */
    int compactionTrigger(Table table) {
        return optionsOf(table).level0FileNumCompactionTrigger();
    }

    private ColumnFamilyOptions optionsOf(Table table) {
        return switch (table) {
            case BLOCKS -> large;
            case STATE -> state;
            case IDS -> ids;
            case PRIVATE_MISSING, TRANSIENT -> keyed;
            case PRIVATE_SETS -> privateSets;
            case PRIVATE_KEYS -> privateKeys;
            case HISTORY -> history;
            case REASONS -> compressed;
            case PRIVATE_INDEXES -> unsplit;
            default -> small;
        };
    }

    /** Returns a copy with which a file is compacted at once if it has a long run of tombstones, as a queue leaves them. */
    private static ColumnFamilyOptions compactingDeletions(ColumnFamilyOptions base) {
        try (DBOptions any = new DBOptions();
                Options both = new Options(any, base);
                TablePropertiesCollectorFactory runs =
                        TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                                TOMBSTONE_RUN + TOMBSTONE_RUN / 8, TOMBSTONE_RUN, 0)) {
            both.setTablePropertiesCollectorFactory(List.of(runs));
            return new ColumnFamilyOptions(both);
        }
    }

    /** Tables of earlier versions that are there still. With tables that nobody knows, RocksDB does not open the database. */
    private static List<byte[]> obsolete(Path folder) throws RocksDBException {
        if (isEmpty(folder)) {
            return List.of();
        }
        try (Options any = new Options()) {
            return RocksDB.listColumnFamilies(any, folder.toString()).stream()
                    .filter(Table::isObsolete)
                    .toList();
        }
    }

    /** With this option, which has no setter, a log that is missing or cut between others is damage, not a gap. */
    private static DBOptions trackingLogs() {
        Properties properties = new Properties();
        properties.setProperty("track_and_verify_wals_in_manifest", "true");
        return DBOptions.getDBOptionsFromProps(properties);
    }

    public static RocksTables open(Path folder) throws RocksDBException {
        RocksLibrary.load();
        FileDescriptors.ofProcess().claim();
        RocksTables open;
        try {
            open = new RocksTables(folder);
        } catch (RocksDBException | RuntimeException e) {
            FileDescriptors.ofProcess().release();
            throw e;
        }
        try {
            open.shareFiles();
            return open;
        } catch (RocksDBException e) {
            open.close();
            throw e;
        }
    }

    private static boolean isEmpty(Path folder) {
        String[] files = folder.toFile().list();
        return files == null || files.length == 0;
    }

    /** Whether there were tables of an earlier version. */
    boolean isUpgraded() {
        return handles.size() > tables.size();
    }

    /** Throws the tables of an earlier version away; whatever was written because of them is made durable before. */
    void dropObsolete() throws RocksDBException {
        if (isUpgraded()) {
            db.flushWal(true);
            for (ColumnFamilyHandle handle : handles.subList(tables.size(), handles.size())) {
                db.dropColumnFamily(handle);
            }
        }
    }

    public RocksDB db() {
        return db;
    }

    /** Returns a count of the bytes that the calling thread has read from table files, with their filters and indexes. The first call starts it. */
    public long tableBytesRead() {
        db.setPerfLevel(PerfLevel.ENABLE_COUNT);
        return db.getPerfContext().getBlockReadByte();
    }

    /** Keeps as many tables open as there are handles for, now that there are more databases, or fewer. */
    void shareFiles() throws RocksDBException {
        int share = FileDescriptors.ofProcess().tablesOfEach();
        if (share != openTables) {
            db.setDBOptions(MutableDBOptions.builder()
                    .setMaxOpenFiles(share + OTHER_FILES)
                    .build());
            openTables = share;
        }
    }

    /** Counts its memtables towards the limit of all databases. From any thread. */
    void shareMemory() throws RocksDBException {
        memory.unwritten().note(this, db.getAggregatedLongProperty("rocksdb.cur-size-active-mem-table"));
    }

    /** Sets the size of the cache that all databases of this process share. It has no effect once a database has been opened. */
    public static void configureCache(long bytes) {
        DatabaseMemory.configure(bytes);
    }

    /** Begins to flush the memtables of all databases of this process, to free their memory. From any thread. */
    public static void flushAll() {
        RocksLibrary.load();
        DatabaseMemory.ofProcess().unwritten().flushAll();
    }

    @Override
    public void writeTables() {
        closing.lock();
        try {
            if (!closed) {
                writeTables(false);
            }
        } finally {
            closing.unlock();
        }
    }

    /** Frees the memory of the memtables. A failure is only logged: what they hold has been written, and the next sync judges the disk. */
    void writeTables(boolean wait) {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(true)) {
            db.flush(flush, List.copyOf(tables.values()));
        } catch (RocksDBException e) {
            LOG.warn("RocksDB cannot flush its tables: directory={} reason={}", db.getName(), e.getMessage());
        }
    }

    /** Writes all memtables into tables and waits for that; the logs are deleted then. */
    public void flush() throws RocksDBException {
        try (FlushOptions now = new FlushOptions().setWaitForFlush(true)) {
            db.flush(now, List.copyOf(tables.values()));
        }
    }

    public ColumnFamilyHandle of(Table table) {
        return tables.getOrDefault(table, handles.get(0));
    }

    @Override
    public void close() {
        memory.unwritten().forget(this);
        closing.lock();
        try {
            closed = true;
        } finally {
            closing.unlock();
        }
        handles.forEach(ColumnFamilyHandle::close);
        db.close();
        closeOptions();
        FileDescriptors.ofProcess().release();
    }

    private void closeOptions() {
        options.close();
        small.close();
        compressed.close();
        history.close();
        ids.close();
        keyed.close();
        state.close();
        privateSets.close();
        privateKeys.close();
        unsplit.close();
        large.close();
        filter.close();
    }
}
