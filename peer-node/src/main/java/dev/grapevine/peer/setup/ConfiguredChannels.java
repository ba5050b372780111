package dev.grapevine.peer.setup;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.ledger.snapshot.SnapshotMetadata;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/** One reading of {@code peer.setup.channels} and {@code peer.setup.snapshots}. A wrong file does not hide the others. */
final class ConfiguredChannels {
    final List<SetupFiles.Genesis> blocks = new ArrayList<>();

    /** The highest snapshot of each channel. */
    final Map<ChannelId, Found> snapshots = new TreeMap<>();

    final List<String> blockFailures = new ArrayList<>();
    final List<String> snapshotFailures = new ArrayList<>();

    record Found(SnapshotMetadata metadata, Path directory) {
        long block() {
            return metadata.last().number();
        }
    }

    private interface Reading {
        void read(Path path) throws IOException;
    }

    ConfiguredChannels(LoadedOptions options) {
        each(
                options.get(ServiceKeys.SETUP_CHANNELS),
                blockFailures,
                path -> each(SetupFiles.blocks(path), blockFailures, file -> blocks.add(SetupFiles.genesis(file))));
        each(
                options.get(ServiceKeys.SETUP_SNAPSHOTS),
                snapshotFailures,
                path -> each(SetupFiles.snapshots(path), snapshotFailures, this::addSnapshot));
    }

    private void addSnapshot(Path directory) throws IOException {
        Found found = new Found(SnapshotMetadata.read(directory), directory);
        snapshots.merge(
                found.metadata().channel(), found, BinaryOperator.maxBy(Comparator.comparingLong(Found::block)));
    }

    private static void each(List<Path> paths, List<String> failures, Reading reading) {
        for (Path path : paths) {
            try {
                reading.read(path);
            } catch (IOException | RuntimeException e) {
                failures.add("cannot use " + path + ": " + Printable.reason(e));
            }
        }
    }

    Set<ChannelId> names() {
        Set<ChannelId> names = new TreeSet<>(snapshots.keySet());
        blocks.forEach(genesis -> names.add(genesis.channel()));
        return names;
    }
}
