package dev.grapevine.ledger.commit;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.time.Pool;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.export.SnapshotExport;
import dev.grapevine.ledger.export.SnapshotFolders;
import dev.grapevine.ledger.lifecycle.ChannelLifecycle;
import dev.grapevine.ledger.lifecycle.ChannelLifecycles;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.PreResetHeight;
import dev.grapevine.ledger.rocks.SmallTables;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.SnapshotLoader;
import dev.grapevine.ledger.upgrade.TableUpgrade;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's ledgers: one folder per channel below one root. Blocking file operations; call it where blocking is allowed. Safe
 * from any thread as long as one channel is created, left or opened by one thread at a time.
 */
public final class LedgerDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerDirectory.class);
    private static final int READERS = 2;
    /** Reads that wait; more are refused, and whoever asked for them asks again or asks another peer. */
    private static final int MAX_WAITING_READS = 256;

    private final ChannelFolders folders;
    private final ChannelLifecycles lifecycles;
    private final Meters meters;
    private final ThreadPoolExecutor readers;
    private final ThreadPoolExecutor upgrades = Pool.LEDGER_UPGRADE.fixed(1);
    private final SnapshotExport snapshots;
    private final Optional<ArchiveAccess> archive;

    private LedgerDirectory(
            ChannelFolders folders, SnapshotFolders snapshots, Optional<ArchiveAccess> archive, Meters meters) {
        this.archive = archive;
        this.folders = folders;
        this.lifecycles = new ChannelLifecycles(meters, folders::phase);
        this.snapshots = new SnapshotExport(snapshots);
        this.meters = meters;
        this.readers = Pool.LEDGER_READER.fixed(
                READERS, new ArrayBlockingQueue<>(MAX_WAITING_READS), Pool.LEDGER_READER.threads());
    }

    /**
     * Opens the root folder, makes it if need be, and clears away what a crash left of a channel half created.
     *
     * @param snapshots where snapshots go, in a folder {@code completed/CHANNEL/BLOCK} each
     * @throws IOException if the folder cannot be made or read
     */
    public static LedgerDirectory open(Path root, Path snapshots, Meters meters) throws IOException {
        return open(root, snapshots, Optional.empty(), meters);
    }

    /** As {@link #open(Path, Path, Meters)}, for ledgers that prune into an archive and serve its blocks. The caller closes the archive. */
    public static LedgerDirectory open(Path root, Path snapshots, Optional<ArchiveAccess> archive, Meters meters)
            throws IOException {
        return new LedgerDirectory(ChannelFolders.open(root), SnapshotFolders.open(snapshots), archive, meters);
    }

    /** The same with the snapshots in a folder of the root; no channel is called as that is. */
    public static LedgerDirectory open(Path root, Meters meters) throws IOException {
        return open(root, root.resolve("+snapshots"), meters);
    }

    /** The phases and conditions of the channels. */
    public ChannelLifecycles lifecycles() {
        return lifecycles;
    }

    /** The channels this node has joined and not left, by name. */
    public List<ChannelId> joined() throws IOException {
        return folders.list(false);
    }

    /** The channels this node has left; their chains are kept. */
    public List<ChannelId> left() throws IOException {
        return folders.list(true);
    }

    /** Whether there is a chain of this channel, left or not. */
    public boolean contains(ChannelId channel) {
        return folders.exists(channel);
    }

    /**
     * Makes a ledger with the genesis block as its first. A crash leaves either the whole ledger or nothing. Whether it
     * is a sensible genesis block of that channel is for the caller to check.
     *
     * @param genesis a serialised common.Block with number 0
     * @throws IllegalArgumentException if that is not the first block of a chain
     * @throws IllegalStateException if there is a ledger of this channel already
     */
    public void create(ChannelId channel, ByteString genesis) throws IOException {
        Block block = firstBlock(channel, genesis);
        create(channel, store -> store.write(block));
        LOG.info("Created ledger: channel={}", channel);
    }

    /**
     * Makes a ledger that goes on behind a snapshot. A crash leaves either the whole ledger or nothing. Takes minutes if the
     * snapshot is large; an interrupt ends it.
     *
     * @param validation how the channel's blocks will be validated
     * @throws dev.grapevine.ledger.snapshot.InvalidSnapshotException if the snapshot's content is malformed
     * @throws IllegalStateException if there is a ledger of this channel already
     */
    public void create(Snapshot snapshot, ValidationSettings validation) throws IOException {
        create(snapshot, validation, store -> {});
    }

    /** As {@link #create(Snapshot, ValidationSettings)}, and lets {@code earlier} add the blocks before the snapshot. */
    public void create(Snapshot snapshot, ValidationSettings validation, Beginning earlier) throws IOException {
        ChannelId channel = snapshot.metadata().channel();
        create(channel, store -> {
            load(snapshot, store, validation);
            earlier.write(store);
        });
        LOG.info(
                "Created ledger from a snapshot: channel={} block={}",
                channel,
                snapshot.metadata().last().number());
    }

    /** Fills an empty store with a snapshot. Not durable before a sync. */
    public static void load(Snapshot snapshot, BlockStore store, ValidationSettings validation) throws IOException {
        store.begin(snapshot.metadata().last());
        ChannelStores stores =
                ChannelStores.open(snapshot.metadata().channel(), store, validation, Meters.NONE, Instant::now);
        SnapshotLoader.load(snapshot, stores.state(), validation.provider());
    }

    /** Puts the beginning of a chain into a new store. */
    public interface Beginning {
        void write(BlockStore store) throws IOException;
    }

    private void create(ChannelId channel, Beginning beginning) throws IOException {
        if (contains(channel)) {
            throw new OperationRefusedException("a ledger of channel " + channel + " already exists");
        }
        Path unfinished = folders.begin(channel);
        boolean complete = false;
        try (BlockStore store = BlockStore.open(channel, unfinished)) {
            beginning.write(store);
            store.sync();
            complete = true;
        } finally {
            if (!complete) {
                folders.abandon(channel);
            }
        }
        folders.finish(channel);
    }

    private static Block firstBlock(ChannelId channel, ByteString genesis) {
        try {
            Block block = Block.parseFrom(genesis);
            if (block.getHeader().getNumber() != 0
                    || !block.getHeader().getPreviousHash().isEmpty()
                    || !block.getHeader().getDataHash().equals(BlockHash.ofData(block))) {
                throw new IllegalArgumentException("not the genesis block of a chain (channel " + channel
                        + "): it must have number 0, no previous hash and the hash of its data");
            }
            return block;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a block (channel " + channel + "): " + e.getMessage(), e);
        }
    }

    /**
     * Opens a channel's ledger only to append blocks from the node's own disk.
     *
     * @throws LedgerException if it is damaged or in use
     */
    public ChainImport importInto(ChannelId channel) {
        return new ChainImport(openStore(channel));
    }

    /**
     * Opens only the blocks of a ledger that is not open. The store has the conditions that follow from its files.
     *
     * @throws LedgerException if it is damaged or in use
     */
    public BlockStore openStore(ChannelId channel) {
        return BlockStore.open(channel, folders.of(channel));
    }

    /**
     * Opens a channel's ledger and checks its end. One process may have it open at a time.
     *
     * @param loop where its answers go
     * @param validation how its blocks are validated
     * @throws LedgerException if it is damaged or in use; the message says what to do
     */
    public RocksLedger open(ChannelId channel, Scheduler loop, ValidationSettings validation) {
        if (!contains(channel)) {
            throw new OperationRefusedException(
                    "there is no ledger of channel " + channel + "; join the channel first");
        }
        ChannelLifecycle lifecycle = lifecycles.of(channel);
        Conditions conditions = lifecycle.forOpening();
        try {
            BlockStore store = BlockStore.open(channel, folders.of(channel), conditions);
            RocksLedger ledger = RocksLedger.open(
                    channel, store, validation, snapshots, archive, store::sync, loop, readers, meters);
            LOG.info("Opened ledger: channel={} height={}", channel, ledger.height());
            SmallTables.watch(store, () -> store.historyStart() < store.base().height(), upgrades);
            upgrades.execute(new TableUpgrade(store));
            return ledger;
        } catch (LedgerException e) {
            lifecycle
                    .conditions()
                    .set(Condition.DAMAGED, conditions.detail(Condition.DAMAGED).or(e::damage));
            throw e;
        }
    }

    /** Notes that the channel is left: it is not listed as joined any more; its chain stays. Close its ledger first. */
    public void leave(ChannelId channel) throws IOException {
        folders.markLeft(channel);
    }

    public ChannelMarks marks() {
        return folders.marks();
    }

    /** Keeps a channel closed until it is resumed. */
    public void pause(ChannelId channel) throws IOException {
        lifecycles.of(channel).enter(Phase.PAUSED);
        marks().set(channel, ChannelMarks.Mark.PAUSED);
    }

    /** Notes that the channel is neither left nor paused. */
    public void resume(ChannelId channel) throws IOException {
        lifecycles.of(channel).enter(Phase.UNOPENED);
        folders.markJoined(channel);
        marks().clear(channel, ChannelMarks.Mark.PAUSED);
    }

    /** Deletes a ledger that is not open, if there is one. A crash leaves either the whole ledger or nothing. */
    public void remove(ChannelId channel) throws IOException {
        ChannelLifecycle lifecycle = lifecycles.of(channel);
        lifecycle.enter(Phase.REMOVING);
        try {
            folders.remove(channel);
        } finally {
            lifecycle.end(Phase.REMOVING);
        }
    }

    /** A channel's directory, whose entries {@link LedgerFile} lists. */
    public Path directory(ChannelId channel) {
        return folders.directory(channel);
    }

    /** The directory of a channel's database. */
    public Path database(ChannelId channel) {
        return folders.of(channel);
    }

    /** The height of a ledger that is not open. */
    public long height(ChannelId channel) {
        try (BlockStore store = openStore(channel)) {
            return store.height();
        }
    }

    /** The height that a ledger had before a rollback. The ledger reads it when it is opened. */
    public PreResetHeight preResetHeight(ChannelId channel) {
        return ChannelFolders.preResetHeight(folders.of(channel));
    }

    /** Drops the state of a ledger that is not open and has all its blocks, in one write. It validates them again when it is opened. */
    public void clearState(ChannelId channel, ValidationSettings validation) {
        truncate(channel, Long.MAX_VALUE, validation);
    }

    /**
     * As {@link #clearState}, and then removes the blocks from {@code height} on. The private data stays, since no other peer may have it. A
     * crash leaves either all these blocks or none.
     */
    public void truncate(ChannelId channel, long height, ValidationSettings validation) {
        try (BlockStore store = openStore(channel)) {
            ChannelStores.open(channel, store, validation, Meters.NONE, Instant::now)
                    .state()
                    .clear(0);
            store.sync();
            if (height < store.height()) {
                store.truncate(height);
            }
        }
    }

    /**
     * Takes a channel back that was left, with the chain as far as it went.
     *
     * @param genesis the serialised common.Block that the channel is joined with
     * @throws IllegalArgumentException if that is not the first block of the chain that is here
     * @throws LedgerException if the chain is damaged or in use
     */
    public void rejoin(ChannelId channel, ByteString genesis) throws IOException {
        rejoin(channel, LastBlock.of(firstBlock(channel, genesis).getHeader()));
    }

    /**
     * Takes a channel back that was left, with the chain as far as it went.
     *
     * @param known a block that the channel is known to have
     * @throws IllegalArgumentException if the kept chain does not hold that block
     * @throws LedgerException if the chain is damaged or in use
     */
    public void rejoin(ChannelId channel, LastBlock known) throws IOException {
        Optional<ByteString> kept;
        String extent;
        try (BlockStore store = openStore(channel)) {
            boolean isIndexed = store.numberOf(known.hash()).equals(Optional.of(known.number()));
            kept = isIndexed ? Optional.of(known.hash()) : store.headerHash(known.number());
            long first = store.base().height();
            extent = "has " + (store.height() - first) + " blocks from block " + first + " on";
        } catch (LedgerException e) {
            // A repair, which the error recommends, ignores a channel that was left.
            if (e.damage().isPresent() && folders.phase(channel) == Phase.LEFT) {
                throw new IOException(
                        "this peer has left channel " + channel + " and kept its ledger, which is damaged: "
                                + e.damage().get()
                                + "; stop the peer, and run either 'peer node resume' and then 'grapevine ledger"
                                + " repair', or 'peer node unjoin' to start over",
                        e);
            }
            throw e;
        }
        if (!kept.equals(Optional.of(known.hash()))) {
            String number = Long.toUnsignedString(known.number());
            String difference = kept.map(hash -> "belongs to another channel of that name: its block " + number
                            + " has the hash " + Hex.of(hash) + ", but the given block has " + Hex.of(known.hash()))
                    .orElse(extent + ", and so cannot be compared with the block " + number + " that was given");
            throw new IllegalArgumentException("this peer has left channel " + channel + " and kept its ledger, which "
                    + difference + "; to start over, stop the peer and run 'peer node unjoin'");
        }
        folders.markJoined(channel);
    }

    /** Ends the threads that the ledgers share. The caller closes the ledgers first. */
    @Override
    public void close() {
        readers.shutdownNow();
        upgrades.shutdownNow();
        snapshots.close();
        lifecycles.close();
    }
}
