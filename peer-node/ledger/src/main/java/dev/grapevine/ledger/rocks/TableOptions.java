package dev.grapevine.ledger.rocks;

import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Filter;
import org.rocksdb.IndexType;
import org.rocksdb.Options;
import org.rocksdb.TablePropertiesCollectorFactory;

/**
 * How RocksDB keeps each table. All databases share these options, which take native memory and are never closed.
 *
 * <p>In the state, history and transaction IDs, each RocksDB level is six times as large as the previous one, instead of the usual ten. These
 * tables have random keys, so a compaction rewrites much of the next level, and a smaller factor saves writes. In return, a lookup checks one or
 * two more Bloom filters.
 */
final class TableOptions {
    private static final long MIB = 1L << 20;

    /** A table that is hardly written to takes no more memory at once than this. */
    private static final long ARENA_BLOCK = 16L << 10;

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

    private static final TableOptions OF_PROCESS = new TableOptions();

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
            .setTableFormatConfig(cached().setFilterPolicy(filter));

    /** A filter spares most searches for a new key or ID the way through the memtable. It takes its memory even in an empty table. */
    private final ColumnFamilyOptions searched = new ColumnFamilyOptions(keyed)
            .setMemtablePrefixBloomSizeRatio(0.002)
            .setMemtableWholeKeyFiltering(true);

    /** Only the last level of the state, which has most of it, is compressed. A flush so needs no further copy of a large value. */
    private final ColumnFamilyOptions state = growing(compactingDeletions(searched), 128 * MIB)
            .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION);

    private final ColumnFamilyOptions ids = growing(new ColumnFamilyOptions(searched), 32 * MIB);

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

    private TableOptions() {}

    /** RocksDB's library must be loaded. */
    static ColumnFamilyOptions of(Table table) {
        return OF_PROCESS.optionsOf(table);
    }

    /**
     * Indexes and filters count towards the cache, so their memory does not grow with the ledger. They are partitioned, so a lookup that misses
     * the cache reads a few kilobytes of them, and not a megabyte.
     */
    private static BlockBasedTableConfig cached() {
        return new BlockBasedTableConfig()
                .setBlockSizeDeviation(EMPTY_PERCENT_OF_BLOCK)
                .setBlockCache(DatabaseMemory.ofProcess().cache())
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
}
