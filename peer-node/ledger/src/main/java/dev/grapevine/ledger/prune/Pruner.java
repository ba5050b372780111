package dev.grapevine.ledger.prune;

import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.BlockRemains;
import dev.grapevine.ledger.archive.ChainEvidence;
import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.ledger.rocks.ManualCompaction;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.statedb.DetachedHistory;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PruneResult;
import dev.grapevine.proto.admin.RebindRequest;
import dev.grapevine.proto.admin.RebindResult;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;
import org.hyperledger.fabric.protos.common.Block;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prunes one channel while it commits. The blocks go in slices, the oldest first. A slice is read and archived outside the commit lock, and
 * then removed in one batch, so a kill at any moment leaves a whole ledger that begins somewhere on the way. The methods block their thread.
 *
 * <p>A ledger's first pruning needs less than 1 MiB for its own records.
 */
public final class Pruner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Pruner.class);
    private static final int SLICE_BYTES = 4 << 20;

    /** Space is freed this often on the way, because the history may grow by nearly as much as the blocks shrink. */
    private static final long BYTES_BETWEEN_COMPACTIONS = 1L << 30;

    private final ChannelId channel;
    private final RocksStateStore state;
    private final BlockStore store;
    private final Chain chain;
    private final ServedBlocks served;
    private final Runnable onPruned;
    private final ManualCompaction compaction;
    private final Footprint footprint;
    private final Lock turn = new ReentrantLock();

    /** @param onPruned runs whenever the chain begins at a later block */
    public Pruner(ChannelId channel, RocksStateStore state, Chain chain, ServedBlocks served, Runnable onPruned) {
        this.channel = channel;
        this.state = state;
        this.store = state.chain();
        this.chain = chain;
        this.served = served;
        this.onPruned = onPruned;
        this.compaction = new ManualCompaction(store);
        this.footprint = new Footprint(store);
    }

    /** Reads the blocks that {@link #prune} would remove, and checks the archive. */
    public PruneResult dryRun(long below, Progress progress) throws IOException {
        return inTurn(below, progress, () -> new Pass(chain.first(), below, progress).run(Long.MAX_VALUE, slice -> {}));
    }

    /**
     * Removes the blocks below a number, and frees their space and that of an interrupted pruning.
     *
     * @param below unsigned
     * @param archive the directory below which the blocks are written first; it is ignored if the peer has a configured archive
     * @throws IllegalArgumentException if the last block would be removed
     * @throws OperationRefusedException if the ledger cannot be pruned at present
     * @throws IOException if the archive cannot be written, or the next step would fill a disk
     */
    public PruneResult prune(long below, Optional<Path> archive, Progress progress) throws IOException {
        return prune(below, archive, progress, Headroom.DISK);
    }

    PruneResult prune(long below, Optional<Path> archive, Progress progress, ToLongFunction<Path> disk)
            throws IOException {
        return inTurn(below, progress, () -> {
            Optional<Archiving> archiving = Archiving.configured(served, store)
                    .or(() -> archive.map(
                            root -> Archiving.once(new BlockArchive(new DirectoryStore(root), channel.name()), store)));
            Headroom room = new Headroom(
                    store, chain, archiving.flatMap(used -> used.archive().localRoot()), disk);
            if (archiving.isPresent() && !archiving.get().isServed()) {
                new ChainEvidence(store, chain)
                        .requireContinuable(archiving.get().archive());
            }
            PruneResult removed = new Removal(archiving, room, progress).run(below);
            archiving.ifPresent(Archiving::succeeded);
            long remaining = footprint.blobBytes();
            LOG.info(
                    "Pruned blocks: channel={} blocks={} bytes={} firstBlock={}",
                    channel,
                    removed.getFirstAfter() - removed.getFirstBefore(),
                    removed.getBlockBytes(),
                    removed.getFirstAfter());
            return removed.toBuilder().setRemainingBytes(remaining).build();
        });
    }

    /** Binds the ledger to the configured archive as it is, or to none. It is refused during a pruning. */
    public RebindResult rebind(RebindRequest request, Progress progress) throws IOException {
        RebindResult result = alone(() -> served.binding().rebind(request, progress));
        if (result.getApplied()) {
            served.reportWrite(Optional.empty());
            served.probe();
        }
        return result;
    }

    private interface Job<T> {
        T run() throws IOException;
    }

    private PruneResult inTurn(long below, Progress progress, Job<PruneResult> job) throws IOException {
        // The archive may be back, so that condition counts only after the review.
        if (!store.conditions().has(Condition.LACKS_ARCHIVE)) {
            store.conditions().require(Operation.PRUNE);
        }
        long last = chain.height() - 1;
        if (Long.compareUnsigned(below, last) > 0) {
            throw new IllegalArgumentException("the last block of channel " + channel + " is " + last
                    + " and is never pruned, so the blocks below " + Long.toUnsignedString(below) + " cannot all go");
        }
        return alone(() -> {
            served.binding().review(progress);
            store.conditions().require(Operation.PRUNE);
            return job.run();
        });
    }

    private <T> T alone(Job<T> job) throws IOException {
        if (!turn.tryLock()) {
            throw new OperationRefusedException("channel " + channel + " is being pruned already; try again later");
        }
        try {
            return job.run();
        } finally {
            turn.unlock();
        }
    }

    /**
     * A slice has the remains of consecutive blocks. It does not hold the blocks, because their copies are read back from the archive.
     *
     * @param configuration the newest configuration block among them
     * @param bytes their size on the disk
     */
    private record Slice(
            List<BlockRemains> remains,
            LastBlock last,
            Optional<Block> configuration,
            long bytes,
            DetachedHistory history) {
        long first() {
            return last.number() + 1 - remains.size();
        }

        long remainsBytes() {
            return remains.stream().mapToLong(block -> block.toRow().length).sum();
        }
    }

    private interface SliceAction {
        void take(Slice slice) throws IOException;
    }

    /** Reads consecutive blocks, and counts them. */
    private final class Pass {
        private final long from;
        private final long below;
        private final Progress progress;
        private long next;
        private long transactions;
        private long blockBytes;
        private long remainsBytes;
        private long historyBytes;

        Pass(long from, long below, Progress progress) {
            this.from = from;
            this.below = below;
            this.progress = progress;
            this.next = from;
        }

        /** Goes on until at least so many more stored bytes are read, and returns the sums since the beginning. */
        PruneResult run(long bytes, SliceAction action) throws IOException {
            for (long left = bytes; next < below && left > 0; ) {
                progress.report((next - from) + " of " + (below - from) + " blocks done");
                Slice slice = read(left);
                action.take(slice);
                blockBytes += slice.bytes();
                remainsBytes += slice.remainsBytes();
                historyBytes += slice.history().bytes();
                left -= slice.bytes();
            }
            return summary();
        }

        PruneResult summary() {
            return PruneResult.newBuilder()
                    .setFirstBefore(from)
                    .setFirstAfter(next)
                    .setTransactions(transactions)
                    .setBlockBytes(blockBytes)
                    .setHistoryBytes(historyBytes)
                    .build();
        }

        private Slice read(long enough) {
            // In this order, so that a rebuild fails either the check or the write of the history.
            DetachedHistory history = new DetachedHistory(state);
            store.conditions().require(Operation.PRUNE);
            List<BlockRemains> remains = new ArrayList<>();
            Optional<Block> configuration = Optional.empty();
            long bytes = 0;
            long expanded = 0;
            Block block;
            do {
                block = store.load(next);
                history.add(block);
                remains.add(BlockRemains.of(block));
                configuration = TransactionHeader.isConfiguration(block) ? Optional.of(block) : configuration;
                transactions += block.getData().getDataCount();
                bytes += store.storedSize(next++);
                expanded += block.getSerializedSize();
            } while (next < below && bytes < enough && expanded < SLICE_BYTES);
            return new Slice(remains, LastBlock.of(block.getHeader()), configuration, bytes, history);
        }
    }

    private final class Removal implements SliceAction {
        private final Optional<Archiving> archiving;
        private final boolean isServed;
        private final Headroom room;
        private final Progress progress;
        private long unfreed;

        /** A new segment may have the blocks below this number. */
        private long horizon;

        Removal(Optional<Archiving> archiving, Headroom room, Progress progress) {
            this.archiving = archiving;
            this.isServed = archiving.filter(Archiving::isServed).isPresent();
            this.room = room;
            this.progress = progress;
        }

        /** On a nearly full disk, the blocks go one blob file at a time, and only if all that is copied out of that file fits. */
        PruneResult run(long below) throws IOException {
            Pass pass = new Pass(chain.first(), below, progress);
            long before = footprint.blobBytes();
            long end = Math.max(below, chain.first());
            if (!room.isAmple() && !footprint.hasFileBelow(end)) {
                room.requireForFlush(end);
            }
            // An interrupted pruning may have left space to be freed.
            unfreed = chain.first() > 0 ? 1 : 0;
            while (pass.next < below) {
                boolean isAmple = room.isAmple();
                if (unfreed >= (isAmple ? BYTES_BETWEEN_COMPACTIONS : 1)) {
                    free();
                }
                long bytes = SLICE_BYTES;
                // The retention prunes a few blocks at a time, and would otherwise leave many small segments.
                horizon = isServed ? Math.min(chain.height(), state.savepoint().height()) : below;
                if (!isAmple) {
                    long rest = footprint.restOfOldestBlobFile();
                    bytes = rest == 0 ? Long.MAX_VALUE : Math.max(rest, SLICE_BYTES);
                    Pass trial = new Pass(pass.next, below, Progress.NONE);
                    PruneResult blocks = trial.run(bytes, slice -> {});
                    room.requireFor(blocks, isServed ? trial.remainsBytes : 0);
                    horizon = trial.next;
                }
                pass.run(bytes, this);
            }
            progress.report("freeing the disk space");
            if (!free()) {
                if (before - footprint.blobBytes() < pass.blockBytes / 2) {
                    room.requireForFlush(chain.first());
                }
                LOG.warn(
                        "The disk is too full for a flush, so the next pruning frees the rest of the space: channel={}",
                        channel);
            }
            return pass.summary();
        }

        /** Returns false if there was no room to free everything. */
        private boolean free() {
            unfreed = 0;
            long first = chain.first();
            boolean isUnread = compaction.awaitReaders();
            if (!isUnread) {
                LOG.warn("Readers still hold pruned blocks, whose space the next pruning frees: channel={}", channel);
            } else if (!room.isAmple() && footprint.hasFileBelow(first)) {
                compaction.deleteFilesBelow(first);
            }
            boolean fits = room.fitsFlush(isUnread ? first : 0);
            if (fits) {
                compaction.freeBlocksBelow(first, room::fits);
            }
            return fits;
        }

        @Override
        public void take(Slice slice) throws IOException {
            long first = slice.first();
            if (archiving.isPresent()) {
                archiving.get().keep(first, slice.remains(), horizon, room, progress);
            }
            room.requireForSlice(slice.history().bytes() + (isServed ? slice.remainsBytes() : 0));
            Runnable sync = store.laterSync();
            state.exclusively(() -> {
                store.conditions().require(Operation.PRUNE);
                if (chain.first() != first) {
                    throw new OperationRefusedException("the ledger was reopened during the pruning; try again");
                }
                store.prune(slice.last(), slice.configuration(), (open, batch) -> {
                    slice.history().put(open, batch);
                    noteArchive(slice, open, batch);
                });
            });
            onPruned.run();
            sync.run();
            unfreed += slice.bytes();
        }

        private void noteArchive(Slice slice, RocksTables open, WriteBatch batch) throws RocksDBException {
            if (!isServed) {

                return;
            }
            long number = slice.first();
            for (BlockRemains remains : slice.remains()) {
                batch.put(open.of(Table.NOTES), BlockRemains.key(number++), remains.toRow());
            }
        }
    }

    /** Interrupts a compaction, so that the database can be closed without waiting for it. */
    public void cancel() {
        compaction.cancel();
    }

    /** Call this after the database is closed. */
    @Override
    public void close() {
        compaction.close();
    }
}
