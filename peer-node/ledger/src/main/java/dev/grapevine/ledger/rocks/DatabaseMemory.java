package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.memory.ParentBudget;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.rocksdb.Cache;
import org.rocksdb.Env;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.WriteBufferManager;

/**
 * The memory of all databases of this process, outside the heap, however many channels and peers there are: one cache, and one bound of what
 * is only in memory and in the logs until it is written into tables. Safe from any thread.
 */
final class DatabaseMemory {
    private static final long MIB = 1L << 20;
    private static final long LEAST_CACHE = 64 * MIB;
    private static final long MOST_CACHE = 128 * MIB;
    private static final int SHARE_OF_HEAP = 4;

    /** Databases that write tables at the same time: they wait for the disk most of the time. */
    private static final int WRITERS = 4;

    private final Cache cache;
    private final WriteBufferManager writeBuffers;
    private final Unwritten unwritten;
    private final Semaphore batches =
            new Semaphore(Math.max(WRITERS, Runtime.getRuntime().availableProcessors()), true);

    private DatabaseMemory(long bytes) {
        this.cache = new LRUCache(bytes);
        this.unwritten = new Unwritten(bytes);
        // RocksDB itself would have the database write that is written to, again and again, while idle ones keep what
        // they have.
        this.writeBuffers = new WriteBufferManager(2 * bytes, cache);
        Env.getDefault().setBackgroundThreads(WRITERS, Priority.HIGH);
    }

    /** A cache of a quarter of the heap's limit, but 64 MiB at least and 128 at most. */
    static DatabaseMemory ofProcess() {
        return OfProcess.MEMORY;
    }

    /** Made when the first database is opened, by when RocksDB's library is there; never closed. */
    private static final class OfProcess {
        private static final DatabaseMemory MEMORY = new DatabaseMemory(Math.max(
                LEAST_CACHE, Math.min(MOST_CACHE, ParentBudget.ofProcess().heap() / SHARE_OF_HEAP)));
    }

    Cache cache() {
        return cache;
    }

    WriteBufferManager writeBuffers() {
        return writeBuffers;
    }

    /** Permits for putting a write batch together. A batch takes several times its block's size, and each channel has a thread that writes. */
    Semaphore batches() {
        return batches;
    }

    Unwritten unwritten() {
        return unwritten;
    }

    /** A database that can flush its memtables. */
    interface Database {
        /** Begins with that. Waits for nothing. */
        void writeTables();
    }

    /** How much each database has only in memory and in its log. Over the limit, the database with the largest memtables flushes them. */
    static final class Unwritten {
        private final long limit;
        private final Map<Database, Long> bytes = new ConcurrentHashMap<>();

        Unwritten(long limit) {
            this.limit = limit;
        }

        void note(Database database, long unwritten) {
            bytes.put(database, unwritten);
            if (bytes.values().stream().mapToLong(Long::longValue).sum() > limit) {
                bytes.entrySet().stream().max(Map.Entry.comparingByValue()).ifPresent(most -> {
                    bytes.replace(most.getKey(), 0L);
                    most.getKey().writeTables();
                });
            }
        }

        /** Has every database flush that has a mebibyte or more to free. */
        void flushAll() {
            bytes.forEach((database, unwritten) -> {
                if (unwritten >= MIB && bytes.replace(database, unwritten, 0L)) {
                    database.writeTables();
                }
            });
        }

        void forget(Database database) {
            bytes.remove(database);
        }
    }
}
