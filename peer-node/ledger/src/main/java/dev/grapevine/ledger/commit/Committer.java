package dev.grapevine.ledger.commit;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_APPENDED_BYTES;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_WAL_SYNCS;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Pool;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.proto.Meters;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that writes one chain. The thread writes all queued blocks, syncs the log once and then reports the blocks: under load one sync
 * serves many blocks, without load a block waits for no other. When the queue is empty, the thread validates blocks that were only stored.
 *
 * <p>The thread also reopens the database after a failed write, whichever thread made it: once a second until that succeeds.
 *
 * <p>An idle channel has no thread. A busy one shares its thread with no other channel, so it can hold up none.
 */
final class Committer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A rebuild asks a failing archive again after this time. */
    private static final Executor AFTER_ARCHIVE_FAILURE =
            CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS, Runnable::run);

    /** More blocks than this under way is a fault of the caller, who is to keep few. */
    static final int MAX_QUEUED = 4096;
    /** A group ends here, so that the first of it does not wait long for its sync. */
    private static final int GROUP_BYTES = 16 << 20;

    /** The blocks to be written; an empty entry has this thread look around. */
    private final BlockingQueue<Optional<Append>> queue = new LinkedBlockingQueue<>(MAX_QUEUED);

    private final String channel;
    private final ChannelDatabase database;
    private final Chain chain;
    private final Validation validation;
    private final Runnable sync;
    private final BiConsumer<Append, @Nullable Throwable> report;
    private final Scheduler loop;
    private final ThreadPoolExecutor executor;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final Meters.Counter syncs;
    private final Meters.Counter bytes;
    private final CommitTimes times;
    private ChainInfo written;
    /** Blocks below this were on the disk after its last error: they are given again, for nobody could say so. */
    private long recovered;

    /** Whether a write has failed and the database has yet to be reopened. */
    private boolean mustReopen;

    private long nextReopening = System.nanoTime();
    /** The failure before the last recovery, until blocks come in sequence again. Blocks that were in flight behind the lost ones fail with it. */
    private @Nullable RuntimeException interruption;

    private volatile @Nullable RuntimeException failure;
    private volatile boolean stopping;

    /** Whether a rebuild waits for the archive. New blocks are stored meanwhile. */
    private volatile boolean awaitsArchive;

    /** The thread at work, or the one that an error has ended. */
    private volatile @Nullable Thread thread;

    private volatile CommitStep step = CommitStep.IDLE;

    /**
     * @param sync makes durable what was written
     * @param report told the outcome of each append, in order, on this thread
     */
    Committer(
            String channel,
            ChannelDatabase database,
            Chain chain,
            Validation validation,
            Runnable sync,
            Scheduler loop,
            Meters meters,
            BiConsumer<Append, @Nullable Throwable> report) {
        this.channel = channel;
        this.database = database;
        this.chain = chain;
        this.validation = validation;
        this.sync = sync;
        this.loop = loop;
        this.report = report;
        this.written = chain.info();
        this.syncs = LEDGER_WAL_SYNCS.in(meters, channel);
        this.bytes = LEDGER_APPENDED_BYTES.in(meters, channel);
        this.times = new CommitTimes(channel, meters);
        this.executor = Pool.LEDGER.ofChannel(channel);
    }

    void start() {
        boolean isBehind = canCatchUp();
        database.onWriteFailure(this::wake);
        if (isBehind || database.writeFailure().isPresent()) {
            wake();
        }
    }

    /** Queues a block; false if there is no room. */
    boolean offer(Append append) {
        boolean isQueued = queue.offer(Optional.of(append));
        schedule();
        return isQueued;
    }

    private void schedule() {
        if (!isScheduled.getAndSet(true)) {
            startThread(true);
        }
    }

    private void startThread(boolean isFirstAttempt) {
        try {
            executor.execute(this::run);
        } catch (OutOfMemoryError noThread) {
            loop.schedule(Duration.ofNanos(RETRY_NANOS), () -> startThread(false));
            if (isFirstAttempt) {
                LOG.warn(
                        "Cannot create a thread, so blocks are waiting; raise the process or memory limit: channel={} reason={}",
                        channel,
                        noThread.getMessage());
            }
        } catch (RejectedExecutionException closed) {
            LOG.debug("A closed ledger takes no more work: channel={}", channel);
        }
    }

    private void run() {
        if (thread != null) {
            // An error has ended the last run, perhaps within a block, so nothing more may be written.
            return;
        }
        thread = Thread.currentThread();
        isScheduled.set(false);
        try {
            while (!stopping || !queue.isEmpty()) {
                if (queue.isEmpty() && failure().isEmpty() && canCatchUp()) {
                    catchUp();
                } else if (mustReopen || !queue.isEmpty()) {
                    commit(nextGroup());
                } else {
                    break;
                }
            }
            step = CommitStep.IDLE;
            thread = null;
        } catch (InterruptedException e) {
            // Nobody interrupts this thread but a JVM that is being torn down; what was not acknowledged may be lost.
            Thread.currentThread().interrupt();
        }
    }

    private void catchUp() {
        try {
            int size = 0;
            while (size < GROUP_BYTES && queue.isEmpty() && canCatchUp()) {
                step = CommitStep.REBUILDING;
                size += validateStored();
            }
            if (syncAll()) {
                validation.publish();
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private boolean canCatchUp() {
        return !awaitsArchive && validation.isBehind();
    }

    private int validateStored() {
        try {
            return validation.catchUp();
        } catch (BlockPendingException pending) {
            awaitsArchive = true;
            pending.whenOver(this::resume);
        } catch (ArchiveUnavailableException e) {
            awaitsArchive = true;
            AFTER_ARCHIVE_FAILURE.execute(this::resume);
        }
        return 0;
    }

    private void resume() {
        awaitsArchive = false;
        wake();
    }

    private List<Append> nextGroup() throws InterruptedException {
        step = CommitStep.IDLE;
        List<Append> group = new ArrayList<>();
        int size = 0;
        Optional<Append> next = queue.poll(RETRY_NANOS, TimeUnit.NANOSECONDS);
        while (next != null && next.isPresent()) {
            group.add(next.get());
            size += next.get().size();
            next = size < GROUP_BYTES ? queue.poll() : null;
        }
        return group;
    }

    private void commit(List<Append> group) {
        long start = System.nanoTime();
        database.writeFailure().ifPresent(this::writeFailed);
        boolean inSequence = !group.isEmpty() && group.get(0).block().number() <= chain.height();
        if (inSequence ? hasDiskFailed() : mustReopen && !stopping && start - nextReopening >= 0) {
            recover();
        }
        if (failure == null && interruption != null && !inSequence) {
            group.forEach(stale -> report.accept(stale, interruption));
            return;
        }
        interruption = null;
        times.beginGroup();
        int good = writeAll(group);
        if (good > 0 && syncAll()) {
            times.synced(validation::outcome);
            validation.synced();
            chain.advance(written);
            validation.publish();
        } else {
            good = 0;
        }
        for (int index = 0; index < group.size(); index++) {
            report.accept(group.get(index), index < good ? null : failure);
        }
    }

    private void writeFailed(RuntimeException cause) {
        if (failure == null) {
            fail(cause);
        }
        mustReopen = hasDiskFailed();
    }

    private boolean hasDiskFailed() {
        return failure instanceof LedgerException || failure instanceof UncheckedIOException;
    }

    private void fail(RuntimeException cause) {
        if (failure == null) {
            LOG.error("Ledger write failed: channel={} reason={}", channel, Printable.reason(cause));
        }
        failure = cause;
    }

    /** Why nothing is written at present; empty while writes succeed. From any thread. */
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure).or(database::writeFailure);
    }

    /** Describes what the thread is doing. From any thread. */
    String activity() {
        return step.describe(thread);
    }

    private void recover() {
        step = CommitStep.REOPENING;
        try {
            validation.recover(() -> {
                database.reopen();
                chain.recover();
            });
            written = chain.info();
            recovered = written.height();
            interruption = failure;
            failure = null;
            mustReopen = false;
            validation.publish();
            LOG.info("Ledger writes resumed: channel={} height={}", channel, recovered);
        } catch (RuntimeException e) {
            fail(e);
        }
        nextReopening = System.nanoTime() + RETRY_NANOS;
    }

    private int writeAll(List<Append> group) {
        int good = 0;
        try {
            while (failure == null && good < group.size()) {
                write(group.get(good));
                good++;
            }
        } catch (RuntimeException e) {
            fail(e);
        }
        return good;
    }

    private void write(Append append) {
        VerifiedBlock block = append.block();
        if (block.number() < recovered) {
            return;
        }
        if (block.number() != written.height()) {
            throw new IllegalArgumentException("the next block is " + written.height() + ", not " + block);
        }
        if (!block.previousHash().equals(written.currentHash())) {
            throw new IllegalArgumentException(
                    block + " does not follow the block before it: its previous hash differs");
        }
        step = append.examined() == null ? CommitStep.WRITING : CommitStep.VALIDATING;
        validation.write(append, () -> {
            times.validated();
            step = CommitStep.WRITING;
        });
        times.written(block.number(), append.arrival());
        bytes.add(block.bytes().size());
        written = append.tip();
    }

    private boolean syncAll() {
        try {
            step = CommitStep.SYNCING;
            sync.run();
            step = CommitStep.PUBLISHING;
            syncs.increment();
            return true;
        } catch (RuntimeException e) {
            fail(e);
            return false;
        }
    }

    /** Has the thread look whether there is work left to do on blocks that are stored. */
    void wake() {
        // With a full queue it does so anyway.
        queue.offer(Optional.empty());
        schedule();
    }

    /** Finishes what is queued, then ends. */
    @Override
    public void close() throws InterruptedException {
        stopping = true;
        queue.offer(Optional.empty());
        executor.shutdown();
        executor.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        // Some blocks may not have found a thread.
        run();
    }
}
