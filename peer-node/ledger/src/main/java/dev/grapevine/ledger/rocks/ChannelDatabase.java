package dev.grapevine.ledger.rocks;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open database of one chain. Any thread may read; one thread writes. Closing waits for readers, because reading a closed RocksDB
 * takes the whole process down.
 */
public abstract class ChannelDatabase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelDatabase.class);

    /** Such a batch goes into tables before its writer gives up its permit: many channels could write faster than the background threads. */
    private static final int LARGE_BATCH_BYTES = 16 << 20;

    /** The database has grown whenever so much has been written, which is a few flushes. */
    static final long GROWTH_BYTES = 256L << 20;

    private final ChannelId channel;
    private final Path folder;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    /** Null while there is no open database: after {@link #close}, and while the disk fails. */
    private @Nullable RocksTables tables;

    private final HeightMark mark;
    private final Conditions conditions;
    private final DamageMark damage;
    private final AtomicReference<@Nullable RuntimeException> writeFailure = new AtomicReference<>();
    private final AtomicBoolean isCheckingDisk = new AtomicBoolean();
    private volatile Runnable onWriteFailure = () -> {};
    private final AtomicLong written = new AtomicLong();
    private volatile Runnable onGrowth = () -> {};
    private final AtomicInteger reopenings = new AtomicInteger();
    private boolean closed;

    protected ChannelDatabase(ChannelId channel, Path folder, Conditions conditions) throws IOException {
        this.channel = channel;
        this.folder = folder;
        this.mark = new HeightMark(folder);
        this.conditions = conditions;
        this.damage = new DamageMark(folder, conditions);
    }

    /**
     * Looks at the chain in a database that was just opened.
     *
     * @param noted how many blocks were durable when it was last synced
     * @throws LedgerException if the chain has lost some of them
     */
    protected abstract void opened(long noted);

    /** Migrates a database that has passed the checks of its opening. */
    protected abstract void upgrade();

    protected final void openTables() throws IOException {
        HeightMark.Durable noted = mark.read();
        Optional<String> found = OpeningCheck.damage(folder, noted);
        if (found.isPresent()) {
            throw damaged(found.get(), null);
        }
        try {
            UnsyncedLogs.cut(folder);
            tables = RocksTables.open(folder);
        } catch (RocksDBException e) {
            throw noted(LedgerFaults.notOpened(channel, folder, e));
        }
        try {
            long sequence = tables.db().getLatestSequenceNumber();
            opened(noted.height());
            if (sequence < noted.sequence()) {
                throw damaged("synced writes are lost: the WAL was damaged, truncated or deleted", null);
            }
            upgrade();
        } catch (LedgerException e) {
            closeFiles();
            throw e;
        }
    }

    /**
     * Opens the database anew: after an error of the disk it takes nothing more. Readers keep the old database until the disk works again.
     *
     * @throws LedgerException if the disk still fails
     */
    public final void reopen() {
        Lock exclusive = lock.writeLock();
        try {
            DiskTrial.requireRoomToReopen(folder);
            DiskTrial.requireReadable(folder, file -> true);
            exclusive.lock();
            try {
                if (closed) {
                    throw closedFault();
                }
                closeFiles();
                reopenings.incrementAndGet();
                openTables();
                writeFailure.set(null);
            } finally {
                exclusive.unlock();
            }
            sync();
        } catch (IOException e) {
            throw LedgerFaults.of(channel, folder, e);
        }
    }

    /** An action on the open database. */
    public interface Use<T> {
        T with(RocksTables open) throws RocksDBException;
    }

    /** An action without a result. */
    public interface Action {
        void on(RocksTables open) throws RocksDBException;
    }

    public void run(Action action) {
        try (Hold hold = hold()) {
            hold.run(action);
        }
    }

    public <T> T use(Use<T> action) {
        try (Hold hold = hold()) {
            return hold.use(action);
        }
    }

    /** The value of a row, if there is one. */
    public Optional<byte[]> get(Table table, byte[] key) {
        return use(open -> Optional.ofNullable(TableRows.get(open, table, key)));
    }

    /** Does something if the database is open; what is closed needs no tidying up. */
    public void ifOpen(Consumer<RocksTables> action) {
        Lock shared = lock.readLock();
        shared.lock();
        try {
            RocksTables open = tables;
            if (open != null) {
                action.accept(open);
            }
        } finally {
            shared.unlock();
        }
    }

    /** Keeps the database open until this is released, by the thread that has taken it. */
    public Hold hold() {
        Lock shared = lock.readLock();
        shared.lock();
        RocksTables open = tables;
        if (open == null) {
            shared.unlock();
            throw closedFault();
        }
        return new Hold(open);
    }

    private NoStateException closedFault() {
        return new NoStateException("the ledger of channel " + channel + " is closed");
    }

    /** A claim to the open database. */
    public final class Hold implements AutoCloseable {
        private final RocksTables tables;

        private Hold(RocksTables tables) {
            this.tables = tables;
        }

        public RocksTables tables() {
            return tables;
        }

        public void run(Action action) {
            use(open -> {
                action.on(open);
                return open;
            });
        }

        public <T> T use(Use<T> action) {
            try {
                return action.with(tables);
            } catch (RocksDBException e) {
                LedgerException failure = noted(LedgerFaults.of(channel, folder, e));
                if (failure.damage().isEmpty()) {
                    checkDisk(e);
                }
                throw failure;
            }
        }

        @Override
        public void close() {
            lock.readLock().unlock();
        }
    }

    /** A change that is written completely or not at all. */
    public interface Change {
        void put(RocksTables open, WriteBatch batch) throws RocksDBException;
    }

    /** Writes a change. Not durable before {@link #sync}. */
    public void write(Change change) {
        run(open -> {
            Semaphore writers = DatabaseMemory.ofProcess().batches();
            writers.acquireUninterruptibly();
            try (WriteBatch batch = new WriteBatch();
                    WriteOptions unsynced = new WriteOptions()) {
                change.put(open, batch);
                writeFiles(same -> {
                    open.db().write(unsynced, batch);
                    long bytes = batch.getDataSize();
                    count(bytes);
                    if (bytes >= LARGE_BATCH_BYTES) {
                        // The flush makes further copies, so this one is freed first.
                        batch.close();
                        open.writeTables(true);
                    }
                    open.wrote(bytes);
                });
            } finally {
                writers.release();
            }
        });
    }

    /** Counts bytes that were written. */
    final void count(long bytes) {
        if (written.addAndGet(bytes) >= GROWTH_BYTES) {
            written.set(0);
            onGrowth.run();
        }
    }

    /** Sets the one listener that is run, on the writer's thread, whenever the database has grown. */
    final void onGrowth(Runnable listener) {
        onGrowth = listener;
    }

    /** Runs an action that writes to the database's files. If it fails, that is the {@link #writeFailure}. */
    public final void writeFiles(Action action) {
        try (Hold hold = hold()) {
            try {
                action.on(hold.tables());
            } catch (RocksDBException e) {
                throw writeFailed(noted(LedgerFaults.of(channel, folder, e)));
            } catch (LedgerException | UncheckedIOException e) {
                throw writeFailed(e);
            }
        }
    }

    private RuntimeException writeFailed(RuntimeException failure) {
        if (writeFailure.compareAndSet(null, failure)) {
            onWriteFailure.run();
        }
        return failure;
    }

    /**
     * Tries a write after another operation has failed, and reads the table that the failure names, since a quiet channel would otherwise never
     * notice that its disk is dead. The caller holds the database, so a reopening cannot come between the trial and its result.
     */
    private void checkDisk(Exception failure) {
        if (writeFailure.get() == null && !isCheckingDisk.getAndSet(true)) {
            try {
                DiskTrial.requireWorking(folder);
                String message = String.valueOf(failure.getMessage());
                DiskTrial.requireReadable(folder, file -> message.contains(file + ":"));
            } catch (ClosedByInterruptException e) {
                LOG.debug("An interrupt has ended the check of a disk: channel={}", channel);
            } catch (IOException e) {
                writeFailed(LedgerFaults.of(channel, folder, e));
            } finally {
                isCheckingDisk.set(false);
            }
        }
    }

    /** The first failure of any thread's write, or of a check of the disk. No sync succeeds after it, until {@link #reopen} does. */
    public final Optional<RuntimeException> writeFailure() {
        return Optional.ofNullable(writeFailure.get());
    }

    /** Sets the one listener that is run, on the writer's thread, when there is a new {@link #writeFailure}. */
    public final void onWriteFailure(Runnable listener) {
        onWriteFailure = listener;
    }

    /** Where it is kept which snapshots are asked for. */
    public Path requestedSnapshots() {
        return LedgerFile.SNAPSHOT_REQUESTS.beside(folder);
    }

    /**
     * Makes a database of its own, equal to this one as it is now, while nobody writes. The copy's files are hard links, so copying takes neither
     * time nor space while the files stay unchanged. Call {@link DatabaseCopy#complete} before opening the copy.
     */
    public void copyTo(Path copy) {
        run(open -> {
            try {
                DatabaseCopy.take(open.db(), copy, () -> syncLog(0));
            } catch (IOException e) {
                checkDisk(e);
                throw new UncheckedIOException("the ledger of channel " + channel + " cannot be copied", e);
            }
        });
    }

    /** Makes everything written so far survive a crash of the process and of the machine. */
    public abstract void sync();

    /** Syncs the log, and notes the height of the chain that is durable then. */
    protected final void sync(long height) {
        syncLog(height);
        run(RocksTables::shareFiles);
    }

    /** Lets the chain become shorter than it was at the last sync, which would otherwise count as a loss of blocks. */
    protected final void forgetHeight() {
        mark.delete();
    }

    private void syncLog(long height) {
        writeFiles(open -> {
            RuntimeException earlier = writeFailure.get();
            if (earlier != null) {
                // Linux reports a failed write-back once, and a second sync would succeed without those pages.
                throw new LedgerException(String.valueOf(earlier.getMessage()), earlier);
            }
            long sequence = open.db().getLatestSequenceNumber();
            open.db().flushWal(true);
            open.shareMemory();
            mark.raise(height, sequence, open.db());
        });
    }

    /**
     * Returns what makes the writes durable that follow this call and are no blocks. It fails if the database is reopened in between, since a
     * reopening drops the writes that were not synced. From any thread.
     */
    public final Runnable laterSync() {
        int before = reopenings.get();
        return () -> {
            syncLog(0);
            if (reopenings.get() != before) {
                throw new OperationRefusedException(
                        "the ledger of channel " + channel + " was reopened during the write");
            }
        };
    }

    /** Records that the database is damaged, and returns the exception to throw. */
    public LedgerException damaged(String what, @Nullable Throwable cause) {
        return noted(LedgerFaults.damaged(channel, folder, what, cause));
    }

    private LedgerException noted(LedgerException failure) {
        failure.damage().ifPresent(this::markDamaged);
        return failure;
    }

    /** Records that the database is damaged. */
    public void markDamaged(String what) {
        if (damage.set(what)) {
            LOG.error(
                    "A ledger is damaged: channel={} directory={} reason={}. Run 'grapevine ledger repair'",
                    channel,
                    folder,
                    Printable.of(what));
        }
    }

    /** The record of the damage that any read or write has met. */
    public DamageMark damage() {
        return damage;
    }

    /** The conditions of the channel, as far as they concern this database. */
    public final Conditions conditions() {
        return conditions;
    }

    /** The directory of RocksDB's files. */
    public Path directory() {
        return folder;
    }

    @Override
    public void close() {
        Lock exclusive = lock.writeLock();
        exclusive.lock();
        try {
            closed = true;
            recordManifest();
            closeFiles();
        } finally {
            exclusive.unlock();
        }
    }

    /** The MANIFEST also grows without a sync, with each flush and compaction. */
    private void recordManifest() {
        try {
            if (tables != null) {
                mark.raise(0, 0, tables.db());
            }
        } catch (UncheckedIOException | RocksDBException e) {
            LOG.debug("Cannot record the size of a MANIFEST: channel={}", channel, e);
        }
    }

    private void closeFiles() {
        RocksTables open = tables;
        if (open != null) {
            tables = null;
            open.close();
        }
    }
}
