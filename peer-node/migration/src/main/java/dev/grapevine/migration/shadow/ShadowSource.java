package dev.grapevine.migration.shadow;

import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The Go peer that a shadow follows. */
public interface ShadowSource {
    /** Names the source in the report. */
    String description();

    /** Returns the channels to follow. The shadow asks again from time to time. */
    List<ChannelId> channels() throws IOException;

    /**
     * Opens the blocks of a channel.
     *
     * @param isCancelled ends a wait for the Go peer with a {@link java.util.concurrent.CancellationException}
     */
    GoPeerBlocks blocks(ChannelId channel, BooleanSupplier isCancelled);

    /** Returns the Go peer's directory, if the shadow can read it. Only the directory shows all of the Go peer's channels. */
    default Optional<GoPeerChains> directory() {
        return Optional.empty();
    }

    /** Returns the Go peer's {@code ledger.snapshots.rootDir}, if the shadow can read it. */
    Optional<Path> snapshots();

    /** As {@link #ofDirectory(GoPeerChains, List, Path)}, with the snapshots in their default directory. */
    static ShadowSource ofDirectory(GoPeerChains goPeer, List<ChannelId> selected) {
        return ofDirectory(goPeer, selected, goPeer.root().resolve("snapshots"));
    }

    /**
     * Returns the source that reads a Go peer's {@code peer.fileSystemPath}.
     *
     * @param selected empty for all channels
     */
    static ShadowSource ofDirectory(GoPeerChains goPeer, List<ChannelId> selected, Path snapshots) {
        return new ShadowSource() {
            @Override
            public String description() {
                return "the directory " + goPeer.root();
            }

            @Override
            public List<ChannelId> channels() throws IOException {
                return selected.isEmpty() ? goPeer.channels() : selected;
            }

            @Override
            public GoPeerBlocks blocks(ChannelId channel, BooleanSupplier isCancelled) {
                return goPeer.blocks(channel);
            }

            @Override
            public Optional<GoPeerChains> directory() {
                return Optional.of(goPeer);
            }

            @Override
            public Optional<Path> snapshots() {
                return Optional.of(snapshots);
            }
        };
    }
}
