package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.ManualCompaction;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.ChannelId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings an open ledger's key history in line with its {@link HistoryMode} in the background. It fills a gap from the blocks, or deletes the
 * history. Both resume after a restart or a disk error, and end when the database is closed.
 */
public final class HistoryUpkeep implements StateParticipant {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryUpkeep.class);

    /** A commit waits for the rows of so many bytes of blocks at most, or for those of one larger block. */
    private static final int SLICE_BYTES = 1 << 20;

    private final ChannelId channel;
    private final RocksStateStore state;
    private final BlockStore chain;
    private final HistoryIndex history;
    private final Executor thread;

    /** The executor must run one task at a time. */
    public HistoryUpkeep(ChannelId channel, RocksStateStore state, Executor thread) {
        this.channel = channel;
        this.state = state;
        this.chain = state.chain();
        this.history = state.history();
        this.thread = thread;
    }

    /** Reports a gap as a condition, which keeps pruning away from its blocks, and starts the work. */
    public void start() {
        state.register(this);
        if (!history.isEnabled()) {
            LOG.info("Key history is disabled by ledger.history.enableHistoryDatabase: channel={}", channel);
        } else if (chain.historyStart() > 1) {
            // The genesis block writes no key.
            chain.conditions()
                    .raise(Condition.LACKS_EARLY_HISTORY, "the history begins at block " + chain.historyStart());
        }
        resume();
    }

    /** A rebuild writes the whole history again. */
    @Override
    public void follow(StateWrite write) {
        if (write.isClearing()) {
            report(Optional.empty());
        }
    }

    @Override
    public void reopened() {
        resume();
    }

    private void resume() {
        Optional<Long> gap = history.isEnabled() ? history.gap() : Optional.empty();
        report(gap);
        if (gap.filter(history::isFillable).isPresent()) {
            LOG.info("Recovering the key history: channel={} firstBlock={}", channel, gap.get());
            submit(this::fill);
        } else if (gap.isPresent()) {
            LOG.warn(
                    "Key history is incomplete, so history queries fail: channel={} firstBlock={}. {}",
                    channel,
                    gap.get(),
                    Condition.LACKS_HISTORY.remedy());
        } else if (history.mode() == HistoryMode.DELETED) {
            submit(this::delete);
        }
    }

    private void report(Optional<Long> gap) {
        chain.conditions()
                .set(
                        Condition.RECOVERING_HISTORY,
                        gap.filter(history::isFillable).map(block -> "it has reached block " + block));
        chain.conditions()
                .set(
                        Condition.LACKS_HISTORY,
                        gap.filter(block -> !history.isFillable(block))
                                .map(block -> "the gap begins at block " + block + ", which was pruned"));
    }

    private void submit(Runnable work) {
        thread.execute(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                chain.ifOpen(open -> LOG.warn(
                        "Cannot update the key history until the ledger is reopened: channel={} reason={}",
                        channel,
                        Printable.reason(e)));
            }
        });
    }

    /** Commits write their own rows meanwhile, so the gap ends at the present height. */
    private void fill() {
        long end = state.savepoint().height();
        for (Optional<Long> gap = history.gap(); gap.isPresent(); gap = history.gap()) {
            fillSlice(gap.get(), end);
        }
        LOG.info("Recovered the key history: channel={}", channel);
    }

    private void fillSlice(long first, long end) {
        List<Block> blocks = new ArrayList<>();
        for (long bytes = 0; first + blocks.size() < end && bytes < SLICE_BYTES; ) {
            Block block = chain.load(first + blocks.size());
            blocks.add(block);
            bytes += block.getSerializedSize();
        }
        long next = first + blocks.size();
        Runnable sync = chain.laterSync();
        state.exclusively(() -> {
            // A rebuild or a reopening may have changed the gap.
            if (history.gap().equals(Optional.of(first))) {
                chain.write((open, batch) -> {
                    for (Block block : blocks) {
                        ByteString codes =
                                block.getMetadata().getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
                        history.add(
                                open,
                                batch,
                                block.getHeader().getNumber(),
                                HistoryImport.ids(block),
                                HistoryImport.writes(block, codes));
                    }
                    if (next < end) {
                        HistoryIndex.moveGap(open, batch, next);
                    } else {
                        HistoryIndex.closeGap(open, batch);
                    }
                });
            }
            report(history.gap());
        });
        sync.run();
    }

    /** Whole files are deleted first, which needs no free space and leaves little to compact. */
    private void delete() {
        if (!isStored()) {
            return;
        }
        deleteRows();
        chain.writeFiles(open ->
                open.db().deleteFilesInRanges(open.of(Table.HISTORY), List.of(new byte[0], HistoryIndex.END), false));
        // A deleted file may have held the tombstone for rows in a file that stays.
        deleteRows();
        try (ManualCompaction compaction = new ManualCompaction(chain)) {
            if (!compaction.awaitReaders()) {
                LOG.warn("Readers still hold key history, whose space the next start frees: channel={}", channel);
            }
            compaction.rewrite(Table.HISTORY);
        }
        LOG.info("Deleted the key history: channel={}", channel);
    }

    private boolean isStored() {
        return chain.use(open -> {
            try (RocksIterator rows = open.db().newIterator(open.of(Table.HISTORY))) {
                rows.seekToFirst();
                rows.status();
                return rows.isValid()
                        || open.db().getLongProperty(open.of(Table.HISTORY), "rocksdb.live-sst-files-size") > 0;
            }
        });
    }

    private void deleteRows() {
        Runnable sync = chain.laterSync();
        state.exclusively(() -> chain.write((open, batch) -> {
            history.widenGap(open, batch, chain.historyStart());
            batch.deleteRange(open.of(Table.HISTORY), new byte[0], HistoryIndex.END);
        }));
        sync.run();
    }
}
