package dev.grapevine.migration.takeover;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.migration.takeover.GoPeerFolder.Status;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the chains of a Go peer, with its validation results, into the node's own ledgers. It goes on from the height that a ledger has, so it can be interrupted, and can run at
 * every start: also after the Go peer has had the folder again. Blocks the calling thread.
 *
 * <p>After a rollback or reset, the removed blocks are not copied from the Go peer's files again, unless the Go peer
 * runs again and passes the height that it had at the rollback. If the Go peer itself was rolled back before the
 * takeover, the peer refuses proposals until it has reached the old height.
 *
 * <p>If the Go peer's ledger began before Fabric v1.4.2, it has no commit hashes. Grapevine still computes its own from
 * block 1 on, like a Go peer that has joined such a channel later. After a join from a snapshot of such a ledger,
 * neither kind of peer has commit hashes.
 *
 * <p>After {@code peer node unjoin}, the Go peer's copy of that channel is ignored until the channel is joined again,
 * has reached the copy's height, and is handed back.
 *
 * @param folder the {@code peer.fileSystemPath} of both
 * @param snapshots the {@code ledger.snapshots.rootDir} of both
 * @param validation how the blocks of the channels will be validated
 */
public record Takeover(Path folder, Path snapshots, LedgerDirectory ledgers, ValidationSettings validation) {
    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
    private static final long BYTES_BETWEEN_REPORTS = 256L << 20;

    /**
     * Takes over all blocks that the node lacks, of channels that it has not left, paused or unjoined. No ledger may be open.
     *
     * @return the Go peer's channels of which the node has no ledger even so, each with the reason
     * @throws IOException if the Go peer's channels cannot be listed
     */
    public Map<ChannelId, String> copyChains() throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        goPeer.finishDeletion();
        Map<ChannelId, String> failed = new TreeMap<>();
        List<ChannelId> left = ledgers.left();
        for (ChannelId channel : goPeer.channels()) {
            try {
                if (ledgers.marks().has(channel, Mark.UNJOINED)) {
                    LOG.info("Ignoring the Go peer's ledger of a channel that was unjoined: channel={}", channel);
                } else if (!left.contains(channel) && !ledgers.marks().has(channel, Mark.PAUSED)) {
                    takeOver(goPeer, channel);
                }
            } catch (IOException | IllegalArgumentException | LedgerException e) {
                if (ledgers.contains(channel)) {
                    LOG.warn(
                            "Stopped copying the Go peer's blocks: channel={} reason={}. The rest comes from other"
                                    + " peers and the ordering service",
                            channel,
                            Printable.reason(e));
                } else {
                    failed.put(channel, "the Go peer's ledger cannot be taken over: " + Printable.reason(e));
                    LOG.error("Takeover failed: channel={} reason={}", channel, failed.get(channel));
                }
            }
        }
        return failed;
    }

    /** Whether the Go peer has a ledger of the channel, active or paused, that has not been unjoined here. */
    public boolean offers(ChannelId channel) throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        return goPeer.has(channel)
                && !ledgers.marks().has(channel, Mark.UNJOINED)
                && goPeer.status(channel) != Status.INCOMPLETE;
    }

    /** The channels that the Go peer {@linkplain #offers offers}, and of which the node has no ledger yet. */
    public List<ChannelId> pending() throws IOException {
        List<ChannelId> pending = new ArrayList<>();
        for (ChannelId channel : new GoPeerFolder(folder).channels()) {
            if (offers(channel) && !ledgers.contains(channel)) {
                pending.add(channel);
            }
        }
        return pending;
    }

    /** Whether the Go peer has a channel's genesis block, which it lacks after joining from a snapshot. */
    public boolean hasGenesis(ChannelId channel) throws IOException {
        return genesis(new GoPeerFolder(folder), channel).isPresent();
    }

    /** The height up to which the next start would copy a channel's blocks; 0 if it would copy none. */
    public long offeredHeight(ChannelId channel) throws IOException {
        return offers(channel) && !isRolledBack(channel) ? new GoPeerFolder(folder).height(channel) : 0;
    }

    /** Takes over the blocks below a height ahead of the next start. A channel that the Go peer has paused stays paused. */
    public void copyBelow(ChannelId channel, long height) throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        if (!ledgers.contains(channel)) {
            if (isPaused(goPeer, channel)) {
                ledgers.marks().set(channel, Mark.PAUSED);
            }
            create(goPeer, channel);
        }
        copy(goPeer, channel, height);
    }

    private void takeOver(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        if (!ledgers.contains(channel)) {
            if (goPeer.status(channel) == Status.INCOMPLETE || isPaused(goPeer, channel)) {
                LOG.info(
                        "Skipping a channel that the Go peer had paused, or was joining or leaving: channel={}",
                        channel);
                return;
            }
            create(goPeer, channel);
        }
        if (isRolledBack(channel)) {
            LOG.info("Ignoring the Go peer's blocks of a channel that was rolled back: channel={}", channel);
        } else {
            copy(goPeer, channel, Long.MAX_VALUE);
        }
    }

    private boolean isPaused(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        return goPeer.status(channel) == Status.PAUSED && !ledgers.marks().has(channel, Mark.RESUMED);
    }

    /** Keeps the blocks that the Go peer has now from being copied into a ledger that is rolled back. */
    public void ignoreBlocks(ChannelId channel) throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        if (goPeer.has(channel)) {
            ignored(channel).record(goPeer.height(channel));
        }
    }

    private IgnoredBlocks ignored(ChannelId channel) {
        return new IgnoredBlocks(ledgers.preResetHeight(channel).directory());
    }

    private boolean isRolledBack(ChannelId channel) throws IOException {
        // Earlier versions recorded only the height from before the rollback, which an operator may delete.
        if (ignored(channel).height() == 0 && ledgers.preResetHeight(channel).read() > 0) {
            ignoreBlocks(channel);
        }
        long ignored = ignored(channel).height();
        return ignored > 0 && new GoPeerFolder(folder).height(channel) <= ignored && ledgers.height(channel) < ignored;
    }

    private void copy(GoPeerFolder goPeer, ChannelId channel, long maxHeight) throws IOException {
        try (ChainImport chain = ledgers.importInto(channel);
                BlockFiles blocks = goPeer.blocks(channel, chain.firstWithoutGoResult())) {
            long first = chain.height();
            long unreported = 0;
            while (chain.height() < maxHeight) {
                Optional<Block> next = blocks.next();
                if (next.isEmpty()) {
                    break;
                }
                if (next.get().getHeader().getNumber() >= first) {
                    chain.append(next.get());
                }
                chain.addGoResult(next.get());
                unreported += next.get().getSerializedSize();
                if (unreported >= BYTES_BETWEEN_REPORTS) {
                    LOG.info(
                            "Copying the Go peer's blocks: channel={} height={}",
                            channel,
                            next.get().getHeader().getNumber() + 1);
                    unreported = 0;
                }
            }
            if (chain.height() > first) {
                LOG.info(
                        "Copied the Go peer's blocks, which are now validated again: channel={} height={}",
                        channel,
                        chain.height());
            }
            long beforeGoRollback = goPeer.preResetHeight(channel).read();
            // The Go peer's rollback is adopted once, so that an operator can lift the block on endorsement.
            if (beforeGoRollback > chain.height() && ignored(channel).height() != goPeer.height(channel)) {
                ledgers.preResetHeight(channel).raise(beforeGoRollback);
                ignoreBlocks(channel);
            }
        }
    }

    static Optional<Block> genesis(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        try (BlockFiles blocks = goPeer.blocks(channel, 0)) {
            return blocks.next().filter(block -> block.getHeader().getNumber() == 0);
        }
    }

    private void create(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        Optional<Block> genesis = genesis(goPeer, channel);
        if (genesis.isPresent()) {
            ledgers.create(channel, genesis.get().toByteString());
            return;
        }
        Path newest = newestSnapshot(snapshots, channel)
                .orElseThrow(
                        () -> new IOException(
                                "it has no genesis block, as after joining from a snapshot. Take a snapshot on the Go"
                                        + " peer ('peer snapshot submitrequest') and restart this peer, or join the channel again"));
        new EarlierBlocks(goPeer, channel).createLedger(ledgers, Snapshot.open(newest), validation, bytes -> {});
    }

    static Optional<Path> newestSnapshot(Path snapshots, ChannelId channel) throws IOException {
        Path completed = snapshots.resolve("completed").resolve(channel.name());
        return FileLookup.entries(completed).stream()
                .filter(snapshot -> snapshot.getFileName().toString().matches("\\d{1,18}"))
                .max(Comparator.comparingLong(
                        snapshot -> Long.parseLong(snapshot.getFileName().toString())));
    }
}
