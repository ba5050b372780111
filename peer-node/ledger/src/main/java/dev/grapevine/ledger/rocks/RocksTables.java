package dev.grapevine.ledger.rocks;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.Options;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open database of one channel: its tables and how RocksDB is told to keep them.
 *
 * <p>The WAL is flushed manually, so that a forgotten sync would lose blocks on a mere SIGKILL, which a test can detect.
 */
public final class RocksTables implements DatabaseMemory.Database, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RocksTables.class);
    private static final long MIB = 1L << 20;

    /** RocksDB takes off so many files for other uses, and does not begin with fewer than twice as many. */
    private static final int OTHER_FILES = 10;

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
            // The fewest that it takes: a part of the tables that it opens now stays open for good, and damage in one
            // of them fails the opening. The rest is for shareFiles.
            .setMaxOpenFiles(FileDescriptors.FIRST_TABLES + OTHER_FILES)
            .setTableCacheNumshardbits(0)
            // It would begin sixteen threads for each table to look into a handful of files.
            .setMaxFileOpeningThreads(1)
            // Space is taken as it is needed: set aside for log and index, it is 39 MB for a channel without blocks.
            .setAllowFAllocate(false)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            // At that level, the statistics would be gathered only to be dropped.
            .setStatsDumpPeriodSec(0)
            // Each opening begins a new LOG. With a size limit, RocksDB would write the options of all tables into it,
            // and keep that text in memory. A logger in Java would hang the JVM's exit if a background job logs then.
            .setKeepLogFileNum(2);

    private final List<ColumnFamilyHandle> handles = new ArrayList<>();
    private final Map<Table, ColumnFamilyHandle> tables = new EnumMap<>(Table.class);
    private final RocksDB db;
    private int openTables = FileDescriptors.FIRST_TABLES;
    /** Held while another database's thread uses this one. */
    private final Lock closing = new ReentrantLock();

    private boolean closed;
    private final AtomicLong uncounted = new AtomicLong();

    private RocksTables(Path folder) throws RocksDBException {
        // Where a database has lost the file that names the others, RocksDB would begin a new one and delete them.
        options.setCreateIfMissing(isEmpty(folder));
        List<byte[]> obsolete = obsolete(folder);
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        for (Table table : Table.values()) {
            descriptors.add(new ColumnFamilyDescriptor(table.utf8(), TableOptions.of(table)));
        }
        obsolete.forEach(name -> descriptors.add(new ColumnFamilyDescriptor(name, TableOptions.of(Table.NOTES))));
        try {
            db = RocksDB.open(options, folder.toString(), descriptors, handles);
        } catch (RocksDBException e) {
            options.close();
            throw e;
        }
        Iterator<ColumnFamilyHandle> inOrder = handles.iterator();
        for (Table table : Table.values()) {
            tables.put(table, inOrder.next());
        }
    }

    /** Returns the number of files in level 0 at which RocksDB compacts a table. */
    int compactionTrigger(Table table) {
        return TableOptions.of(table).level0FileNumCompactionTrigger();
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

    /**
     * With this option, which has no setter, RocksDB reports a WAL as damaged if it was synced after its last write and is now missing or shorter.
     * The option does not cover unsynced WALs, whose gaps {@link UnsyncedLogs} finds.
     */
    static DBOptions trackingLogs() {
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

    /** Runs a task that opens so many databases, each of which then begins with its final share of the file descriptors. */
    public static void whileOpening(int databases, Runnable task) {
        FileDescriptors.ofProcess().whileOpening(databases, task);
    }

    private static boolean isEmpty(Path folder) throws RocksDBException {
        try {
            return FileLookup.entries(folder).isEmpty();
        } catch (IOException e) {
            throw new RocksDBException(Printable.reason(e));
        }
    }

    /** Whether there were tables of an earlier version. */
    public boolean hasObsolete() {
        return handles.size() > tables.size();
    }

    /** Throws the tables of an earlier version away; whatever was written because of them is made durable before. */
    public void dropObsolete() throws RocksDBException {
        db.flushWal(true);
        for (ColumnFamilyHandle handle : handles.subList(tables.size(), handles.size())) {
            db.dropColumnFamily(handle);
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
        uncounted.set(0);
        memory.unwritten().note(this, db.getAggregatedLongProperty("rocksdb.cur-size-active-mem-table"));
    }

    /** Notes a write. Asking RocksDB for the size of its memtables takes its mutex, so small writes are counted together. */
    void wrote(long bytes) throws RocksDBException {
        if (uncounted.addAndGet(bytes) >= DatabaseMemory.ALLOWANCE) {
            shareMemory();
        }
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
        options.close();
        FileDescriptors.ofProcess().release();
    }
}
