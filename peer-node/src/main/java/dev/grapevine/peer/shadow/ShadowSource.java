package dev.grapevine.peer.shadow;

import dev.grapevine.ledger.shadow.GoPeerBlocks;
import dev.grapevine.ledger.takeover.GoPeerChains;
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

    /** Returns a snapshot with which a new ledger can begin, if the source lacks the genesis block and knows of one. */
    default Optional<Path> snapshot(ChannelId channel) throws IOException {
        return Optional.empty();
    }

    /**
     * Returns the source that reads a Go peer's {@code peer.fileSystemPath}.
     *
     * @param selected empty for all channels
     */
    static ShadowSource ofDirectory(GoPeerChains goPeer, List<ChannelId> selected) {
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
            public Optional<Path> snapshot(ChannelId channel) throws IOException {
                return goPeer.snapshotToBeginWith(channel);
            }
        };
    }
}
