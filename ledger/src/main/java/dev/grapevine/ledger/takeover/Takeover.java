package dev.grapevine.ledger.takeover;

import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.takeover.GoPeerFolder.Status;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the chains of a Go peer into the node's own ledgers. It goes on from the height that a ledger has, so it can be interrupted, and can run at
 * every start: also after the Go peer has had the folder again. Blocks the calling thread.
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

    private void takeOver(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        if (!ledgers.contains(channel)) {
            Status status = goPeer.status(channel);
            if (status == Status.INCOMPLETE
                    || (status == Status.PAUSED && !ledgers.marks().has(channel, Mark.RESUMED))) {
                LOG.info(
                        "Skipping a channel that the Go peer had paused, or was joining or leaving: channel={}",
                        channel);
                return;
            }
            create(goPeer, channel);
        }
        try (ChainImport chain = ledgers.importInto(channel);
                BlockFiles blocks = goPeer.blocks(channel, chain.height())) {
            long first = chain.height();
            long unreported = 0;
            for (Optional<Block> next = blocks.next(); next.isPresent(); next = blocks.next()) {
                chain.append(next.get());
                unreported += next.get().getSerializedSize();
                if (unreported >= BYTES_BETWEEN_REPORTS) {
                    LOG.info("Copying the Go peer's blocks: channel={} height={}", channel, chain.height());
                    unreported = 0;
                }
            }
            if (chain.height() > first) {
                LOG.info(
                        "Copied the Go peer's blocks, which are now validated again: channel={} height={}",
                        channel,
                        chain.height());
            }
        }
    }

    private void create(GoPeerFolder goPeer, ChannelId channel) throws IOException {
        Optional<Block> first;
        try (BlockFiles blocks = goPeer.blocks(channel, 0)) {
            first = blocks.next();
        }
        if (first.filter(block -> block.getHeader().getNumber() == 0).isPresent()) {
            ledgers.create(channel, first.get().toByteString());
            return;
        }
        Path newest = newestSnapshot(channel)
                .orElseThrow(
                        () -> new IOException(
                                "it has no genesis block, as after joining from a snapshot. Take a snapshot on the Go"
                                        + " peer ('peer snapshot submitrequest') and restart this peer, or join the channel again"));
        ledgers.create(Snapshot.open(newest), validation);
    }

    private Optional<Path> newestSnapshot(ChannelId channel) throws IOException {
        Path completed = snapshots.resolve("completed").resolve(channel.name());
        if (!Files.isDirectory(completed)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(completed)) {
            return all.filter(snapshot -> snapshot.getFileName().toString().matches("\\d{1,18}"))
                    .max(Comparator.comparingLong(
                            snapshot -> Long.parseLong(snapshot.getFileName().toString())));
        }
    }
}
