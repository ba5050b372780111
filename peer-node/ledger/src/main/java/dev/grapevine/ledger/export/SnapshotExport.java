package dev.grapevine.ledger.export;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.time.Pool;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.DatabaseCopy;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the snapshots of all channels, one after the other, out of copies of their databases: nobody waits for it. */
public final class SnapshotExport implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotExport.class);
    private static final int STOP_SECONDS = 10;

    private final SnapshotFolders folders;
    private final ThreadPoolExecutor writer;

    public SnapshotExport(SnapshotFolders folders) {
        this.folders = folders;
        this.writer = Pool.LEDGER_SNAPSHOTS.fixed(1);
    }

    Path directory(ChannelId channel, long block) {
        return folders.of(channel, block);
    }

    boolean isWritten(ChannelId channel, long block) {
        return folders.exists(channel, block);
    }

    /**
     * Writes a snapshot some time. An export that a stop interrupts begins anew at the node's next start.
     *
     * @param copy the database of the channel as it was after the block
     * @param done told when there is nothing left to do, the snapshot being written or impossible to write
     */
    void write(ChannelId channel, StateDatabase database, FabricRules rules, long block, Path copy, Runnable done) {
        try {
            writer.execute(() -> {
                if (FileLookup.existsUnchecked(copy)) {
                    export(channel, database, rules, block, copy);
                }
                if (!writer.isShutdown()) {
                    done.run();
                }
            });
        } catch (RejectedExecutionException stopping) {
            LOG.debug("Snapshot will be written at the next start: channel={} block={}", channel, block);
        }
    }

    private void export(ChannelId channel, StateDatabase database, FabricRules rules, long block, Path copy) {
        try {
            DatabaseCopy.complete(copy);
            Path written = write(channel, database, rules, block, copy);
            LOG.info("Snapshot completed: channel={} block={} directory={}", channel, block, written);
        } catch (IOException | RuntimeException e) {
            if (writer.isShutdown()) {
                LOG.info("Snapshot will be written at the next start: channel={} block={}", channel, block);
            } else {
                LOG.error(
                        "Snapshot failed and is dropped: channel={} block={} reason={}. Check the disk, and"
                                + " request a snapshot of a later block",
                        channel,
                        block,
                        e.toString());
            }
        }
    }

    private Path write(ChannelId channel, StateDatabase database, FabricRules rules, long block, Path copy)
            throws IOException {
        try (BlockStore chain = BlockStore.open(channel, copy);
                StoreView view = new RocksStateStore(chain).view()) {
            long height = view.savepoint().height();
            if (height != block + 1) {
                // A peer that joined with such a snapshot would validate blocks against the wrong state, and fork.
                throw new IOException("the copy of the ledger holds the state after block " + (height - 1));
            }
            LastBlock last = chain.lastBlock(block);
            return folders.write(
                    channel, block, folder -> SnapshotWriter.write(folder, channel, last, view, database, rules));
        }
    }

    /** Stops writing. */
    @Override
    public void close() {
        writer.shutdownNow();
        try {
            if (!writer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("A snapshot is still being written at shutdown");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
