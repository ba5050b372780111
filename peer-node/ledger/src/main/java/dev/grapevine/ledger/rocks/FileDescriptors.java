package dev.grapevine.ledger.rocks;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.grapevine.ledger.chain.LedgerException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The files that all databases of this process may have open. Each database needs a few handles for good and more for its tables, which it
 * opens on demand: the more databases, the fewer open tables each. Where the process has too few handles one database less is
 * opened, before those that are at work lack any. Safe from any thread.
 */
final class FileDescriptors {
    /** Log, index and their like. */
    private static final int LASTING = 6;

    /** A database begins with so many. Each change has RocksDB write, sync and parse all its options, which is a quarter of an opening. */
    static final int FIRST_TABLES = 10;

    private static final int FEWEST_TABLES = 6;
    private static final int MOST_TABLES = 512;
    /** Of all databases together, as long as that leaves each its first ones. */
    private static final int TABLES = 768;

    /** Connections and everything else have the rest of the process's handles. */
    private static final int SHARE = 2;

    /** That rest is twice the connections that the server admits from unproven callers, and so it stops growing where they do. */
    private static final int MOST_RESERVED = 6000;

    /** Backups, snapshots and repairs open copies of a database. An error recommends room for so many. */
    private static final int TEMPORARY = 4;

    /** Under a low limit, the jars take much of that rest. This part of all handles still remains for connections. */
    private static final int FREE_PART = 4;

    private static final FileDescriptors OF_PROCESS =
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                    ? of(system.getMaxFileDescriptorCount(), system.getOpenFileDescriptorCount())
                    : new FileDescriptors(Long.MAX_VALUE);

    private final long limit;
    private final long taken;
    private final AtomicInteger databases = new AtomicInteger();
    private final AtomicInteger expected = new AtomicInteger();

    /** @param limit for all databases together */
    FileDescriptors(long limit) {
        this(limit, 0);
    }

    private FileDescriptors(long limit, long taken) {
        this.limit = limit;
        this.taken = taken;
    }

    /** @param taken the handles that the process has open before its first database */
    static FileDescriptors of(long handles, long taken) {
        return new FileDescriptors(Math.min(shareOf(handles), handles - handles / FREE_PART - taken), taken);
    }

    static FileDescriptors ofProcess() {
        return OF_PROCESS;
    }

    /** Returns the part of a process's handles that its databases may take. */
    static long shareOf(long handles) {
        return Math.max(handles / SHARE, handles - MOST_RESERVED);
    }

    /**
     * To be called before a database is opened, and followed by {@link #release}.
     *
     * @throws LedgerException if there are too few handles for one more
     */
    void claim() {
        int open = databases.getAndUpdate(count -> isEnoughFor(count + 1) ? count + 1 : count);
        if (!isEnoughFor(open + 1)) {
            long each = (long) SHARE * (LASTING + FEWEST_TABLES);
            throw new LedgerException(
                    "this process has too few file descriptors for more than " + open
                            + " ledgers; raise its limit (ulimit -n, or LimitNOFILE with systemd) to "
                            + each + " for each channel, plus " + (TEMPORARY * each + SHARE * taken)
                            + " for the program's files, backups, snapshots and repairs",
                    null);
        }
    }

    private boolean isEnoughFor(int count) {
        return (LASTING + FEWEST_TABLES) * (long) count <= limit;
    }

    void release() {
        databases.decrementAndGet();
    }

    /** Divides the handles among at least so many databases while the task runs. */
    void whileOpening(int count, Runnable task) {
        expected.addAndGet(count);
        try {
            task.run();
        } finally {
            expected.addAndGet(-count);
        }
    }

    /** How many tables each database may keep open now: usually a power of two, so that it seldom changes. */
    int tablesOfEach() {
        int open = Math.max(1, Math.max(expected.get(), databases.get()));
        long tables = Math.min(TABLES, limit - (long) LASTING * open) / open;
        int least = (LASTING + FIRST_TABLES) * (long) open <= limit ? FIRST_TABLES : FEWEST_TABLES;
        return (int) Math.max(least, Math.min(MOST_TABLES, Long.highestOneBit(tables)));
    }
}
