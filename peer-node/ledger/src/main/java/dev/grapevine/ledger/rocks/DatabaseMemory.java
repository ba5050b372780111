package dev.grapevine.ledger.rocks;

import com.google.common.math.LongMath;
import com.google.common.primitives.Longs;
import com.sun.management.OperatingSystemMXBean;
import dev.grapevine.base.memory.ParentBudget;
import java.lang.management.ManagementFactory;
import java.math.RoundingMode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.Cache;
import org.rocksdb.Env;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of all databases of this process, outside the heap: one cache, and one limit for the memtables beyond each database's allowance.
 * Safe from any thread.
 */
final class DatabaseMemory {
    private static final long MIB = 1L << 20;
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseMemory.class);
    private static final long LEAST_CACHE = 32 * MIB;
    private static final long LEAST_UNWRITTEN = 64 * MIB;
    private static final long MOST_UNWRITTEN = 128 * MIB;

    /** The first rows of a small block take over half of this. Without it, every block of many quiet channels would flush a database. */
    static final long ALLOWANCE = MIB / 2;

    private static final int SHARE_OF_HEAP = 4;

    /** With the default heap of a quarter of the memory, both shares are equal. */
    private static final int SHARE_OF_REST = 12;

    /** A block of large values would empty a smaller shard. */
    private static final long LEAST_SHARD = 16 * MIB;

    private static final int MOST_SHARD_BITS = 6;

    /** Data blocks cannot evict the filters and indexes in this part of the cache. */
    private static final double FOR_FILTERS = 0.5;

    /** The size of the cache; 0 until it is configured, or until the first database is opened. */
    private static final AtomicLong SIZE = new AtomicLong();

    /** Databases that write tables at the same time: they wait for the disk most of the time. */
    private static final int WRITERS = 4;

    private final Cache cache;
    private final Unwritten unwritten;
    private final Semaphore batches =
            new Semaphore(Math.max(WRITERS, Runtime.getRuntime().availableProcessors()), true);

    private DatabaseMemory(long bytes) {
        int shardBits = Math.min(MOST_SHARD_BITS, LongMath.log2(Math.max(1, bytes / LEAST_SHARD), RoundingMode.DOWN));
        long mostUnwritten = Longs.constrainToRange(bytes, LEAST_UNWRITTEN, MOST_UNWRITTEN);
        this.cache = new LRUCache(bytes, shardBits, false, FOR_FILTERS);
        // RocksDB's write buffer manager has a fixed limit, and flushes the busy database while idle ones keep their
        // memory.
        this.unwritten = new Unwritten(mostUnwritten, ALLOWANCE);
        Env.getDefault().setBackgroundThreads(WRITERS, Priority.HIGH);
    }

    /** Returns the size of a cache that is not configured. An application with a large heap has little memory left beside it. */
    static long defaultSize(long heap, long machine) {
        return Math.max(LEAST_CACHE, Math.min(heap / SHARE_OF_HEAP, (machine - heap) / SHARE_OF_REST));
    }

    private static long defaultSize() {
        long heap = ParentBudget.ofProcess().heap();
        return defaultSize(
                heap,
                ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        ? system.getTotalMemorySize()
                        : 0);
    }

    /** Sets the size of the cache, unless the process has one already. */
    static void configure(long bytes) {
        long size = SIZE.updateAndGet(earlier -> earlier == 0 ? Math.max(LEAST_CACHE, bytes) : earlier);
        if (size != bytes) {
            LOG.warn(
                    "RocksDB's cache differs from its setting: configuredMiB={} actualMiB={}", bytes / MIB, size / MIB);
        }
    }

    static DatabaseMemory ofProcess() {
        return OfProcess.MEMORY;
    }

    /** Made when the first database is opened, by when RocksDB's library is there; never closed. */
    private static final class OfProcess {
        private static final DatabaseMemory MEMORY =
                new DatabaseMemory(SIZE.updateAndGet(size -> size == 0 ? defaultSize() : size));
    }

    Cache cache() {
        return cache;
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
        private final long allowance;
        private final Map<Database, Long> bytes = new ConcurrentHashMap<>();

        Unwritten(long limit, long allowance) {
            this.limit = limit;
            this.allowance = allowance;
        }

        void note(Database database, long unwritten) {
            bytes.put(database, Math.max(0, unwritten - allowance));
            if (bytes.values().stream().mapToLong(Long::longValue).sum() > limit) {
                bytes.entrySet().stream().max(Map.Entry.comparingByValue()).ifPresent(most -> {
                    bytes.replace(most.getKey(), 0L);
                    most.getKey().writeTables();
                });
            }
        }

        /** Has every database flush that has a mebibyte or more beyond its allowance. */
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
