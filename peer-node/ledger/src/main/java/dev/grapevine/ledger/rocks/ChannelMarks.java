package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Stores what the offline {@code peer node} commands have decided about channels. A mark is the empty file {@code +MARK/CHANNEL} in the ledger
 * directory. It lies outside the channel's own directory, because it also applies to a Go peer's channel that has no ledger here.
 */
public record ChannelMarks(Path root) {
    /** A decision about a channel. */
    public enum Mark {
        /** The peer neither opens the channel nor takes it over. */
        PAUSED,
        /** The channel is taken over even if the Go peer had paused it. */
        RESUMED,
        /** The Go peer's blocks and private data of the channel are ignored, also after the channel is joined again. */
        UNJOINED
    }

    public boolean has(ChannelId channel, Mark mark) {
        return Files.exists(directory(mark).resolve(channel.name()));
    }

    /** Sets a mark durably. Setting it again is no error. */
    public void set(ChannelId channel, Mark mark) throws IOException {
        PrivateFiles.createFolder(directory(mark));
        Files.write(directory(mark).resolve(channel.name()), new byte[0]);
        ChannelFolders.sync(directory(mark));
        ChannelFolders.sync(root);
    }

    /** Removes a mark durably, if it is set. */
    public void clear(ChannelId channel, Mark mark) throws IOException {
        if (Files.deleteIfExists(directory(mark).resolve(channel.name()))) {
            ChannelFolders.sync(directory(mark));
        }
    }

    private Path directory(Mark mark) {
        return root.resolve("+" + mark.name().toLowerCase(Locale.ROOT));
    }
}
