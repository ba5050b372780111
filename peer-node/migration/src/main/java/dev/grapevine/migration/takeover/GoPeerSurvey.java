package dev.grapevine.migration.takeover;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.migration.takeover.GoPeerFolder.Status;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Reads a Go peer's directory as a {@link Takeover} would, but writes and locks nothing, so the Go peer may be running.
 *
 * @param folder the {@code peer.fileSystemPath}
 * @param snapshots the {@code ledger.snapshots.rootDir}
 */
public record GoPeerSurvey(Path folder, Path snapshots) {
    /** Whether the directory is of Fabric v1. Since v2.0, the database that lists the ledgers has a key for the format. */
    public static boolean hasFormatOfV1(Path folder) throws IOException {
        Set<String> keys = new HashSet<>();
        LevelDbFiles.read(
                folder.resolve("ledgersData/ledgerProvider"),
                entry -> keys.add(entry.key().toStringUtf8()));
        return !keys.isEmpty() && !keys.contains("f");
    }

    /** Surveys the configuration and the chaincode definitions in a ledger's state. It reads no block. */
    public static ChannelSurvey ofState(ChannelId channel, WorldState state, long height) throws IOException {
        ChainReview review = new ChainReview(channel);
        review.start(state, height);
        return review.result(false, Optional.empty(), Optional.empty());
    }

    /**
     * Reads all blocks of the channels that the Go peer has completely joined.
     *
     * @param progress gets the channel and the number of each block
     * @param saved gets, for each block, how many bytes fewer it needs in Grapevine's ledger than in the Go peer's
     */
    public List<ChannelSurvey> channels(ObjLongConsumer<ChannelId> progress, LongConsumer saved) throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        List<ChannelSurvey> surveys = new ArrayList<>();
        for (ChannelId channel : goPeer.channels()) {
            Status status = goPeer.status(channel);
            if (status != Status.INCOMPLETE) {
                surveys.add(survey(goPeer, channel, status == Status.PAUSED, progress, saved));
            }
        }
        return surveys;
    }

    private ChannelSurvey survey(
            GoPeerFolder goPeer,
            ChannelId channel,
            boolean paused,
            ObjLongConsumer<ChannelId> progress,
            LongConsumer saved) {
        ChainReview review = new ChainReview(channel);
        try {
            begin(goPeer, channel, review);
        } catch (IOException e) {
            return review.result(paused, Optional.of(Printable.reason(e)), Optional.empty());
        }
        try (BlockFiles blocks = goPeer.blocks(channel, review.height())) {
            for (Optional<Block> next = blocks.next(); next.isPresent(); next = blocks.next()) {
                progress.accept(channel, review.height());
                review.add(next.get());
                saved.accept(savings(next.get()));
            }
            return review.result(paused, Optional.empty(), Optional.empty());
        } catch (IOException e) {
            return review.result(paused, Optional.empty(), Optional.of(Printable.reason(e)));
        }
    }

    /** Estimates the space that a block takes in a ledger, with the state and the indexes that follow from it. */
    public static long storedBytes(Block block) {
        return block.getSerializedSize() - savings(block);
    }

    /** The compressed size counts twice, because the history of keys repeats the block's values, which a Go peer's history does not. */
    private static long savings(Block block) {
        int size = block.getSerializedSize();
        return CompressedBytes.isEligible(size)
                ? Math.max(0, size - 2L * CompressedBytes.compressIfSmaller(block.toByteArray()).length)
                : 0;
    }

    private void begin(GoPeerFolder goPeer, ChannelId channel, ChainReview review) throws IOException {
        Optional<Block> genesis = Takeover.genesis(goPeer, channel);
        if (genesis.isPresent()) {
            review.add(genesis.get());
        } else {
            Snapshot snapshot = Snapshot.open(Takeover.newestSnapshot(snapshots, channel)
                    .orElseThrow(() -> new IOException("it has no genesis block, as after joining from a snapshot,"
                            + " and " + snapshots + " has no snapshot of it")));
            new EarlierBlocks(goPeer, channel).check(snapshot.metadata().last());
            review.start(snapshot);
        }
    }
}
