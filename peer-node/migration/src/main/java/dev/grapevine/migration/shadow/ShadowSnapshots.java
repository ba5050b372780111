package dev.grapevine.migration.shadow;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** The snapshots with which a shadow's ledgers can begin, and with which their state is compared. They are read within the limits that apply to blocks. */
final class ShadowSnapshots {
    private final ShadowSource source;
    private final Map<ChannelId, Path> given = new TreeMap<>();
    private final Map<ChannelId, Snapshot> checked = new TreeMap<>();

    /** Is called after each read. It may pause, or end the shadow's run with an exception. */
    interface Limits {
        void apply(long bytes, String status) throws IOException;
    }

    ShadowSnapshots(ShadowSource source, List<Path> directories) throws IOException {
        this.source = source;
        for (Path directory : directories) {
            ChannelId channel = Snapshot.channelOf(directory);
            if (!source.channels().contains(channel)) {
                throw new IOException(
                        directory + " is a snapshot of channel " + channel + ", which the shadow does not follow");
            }
            given.put(channel, directory);
        }
    }

    /** Fails if the operator has given a damaged snapshot for a channel that has no ledger yet. */
    void checkGiven(LedgerDirectory ledgers, Limits limits) throws IOException {
        for (Map.Entry<ChannelId, Path> snapshot : given.entrySet()) {
            if (!ledgers.contains(snapshot.getKey())) {
                checked.put(snapshot.getKey(), open(snapshot.getKey(), snapshot.getValue(), limits));
            }
        }
    }

    /** Returns the first block that a new ledger stores. A shadow of a directory also copies the blocks before a snapshot. */
    long firstBlock(ChannelId channel) throws IOException {
        Path snapshot = given.get(channel);
        return snapshot == null || source.directory().isPresent() ? 0 : Snapshot.heightOf(snapshot);
    }

    /** Creates a ledger from the given snapshot of a channel, or else from the Go peer's. Returns false if the ledger begins with block 0 instead. */
    boolean createLedger(ChannelId channel, LedgerDirectory ledgers, ValidationSettings validation, Limits limits)
            throws IOException {
        GoPeerChains goPeer = source.directory().orElse(null);
        Snapshot snapshot = checked.get(channel);
        if (snapshot == null && goPeer != null && source.snapshots().isPresent()) {
            Optional<Path> offered =
                    goPeer.snapshotToBeginWith(channel, source.snapshots().orElseThrow());
            snapshot = offered.isPresent() ? open(channel, offered.get(), limits) : null;
        }
        if (snapshot == null) {
            return false;
        }
        if (goPeer == null) {
            ledgers.create(snapshot, validation);
        } else {
            goPeer.earlierBlocks(channel)
                    .createLedger(
                            ledgers,
                            snapshot,
                            validation,
                            within(limits, channel + ": copying the blocks before the snapshot"));
        }
        return true;
    }

    /** Returns the directory of the Go peer's snapshot of a block, if there is one. */
    Optional<Path> completed(ChannelId channel, long block) {
        return source.snapshots()
                .map(root -> root.resolve("completed").resolve(channel.name()).resolve(Long.toString(block)))
                .filter(FileLookup::existsUnchecked);
    }

    static Snapshot openToCompare(ChannelId channel, Path directory, Limits limits) throws IOException {
        LongConsumer reads = within(limits, channel + ": comparing the state with a snapshot");
        return Snapshot.open(directory, reads, reads);
    }

    private static Snapshot open(ChannelId channel, Path directory, Limits limits) throws IOException {
        return Snapshot.open(
                directory,
                within(limits, channel + ": checking the snapshot"),
                within(limits, channel + ": loading the snapshot"));
    }

    /** The failure is unchecked, so that the channel does not retry it like a failure of the source. */
    private static LongConsumer within(Limits limits, String status) {
        return bytes -> {
            try {
                limits.apply(bytes, status);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }
}
