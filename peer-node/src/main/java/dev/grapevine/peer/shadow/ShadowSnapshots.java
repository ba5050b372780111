package dev.grapevine.peer.shadow;

import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The snapshots with which a shadow's ledgers can begin. They are read within the limits that apply to blocks. */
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

    /** Returns the given snapshot of a channel, or else the source's. The result is null if there is neither. */
    @Nullable
    Snapshot of(ChannelId channel, Limits limits) throws IOException {
        Optional<Path> offered = checked.containsKey(channel) ? Optional.empty() : source.snapshot(channel);
        return offered.isPresent() ? open(channel, offered.get(), limits) : checked.get(channel);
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
