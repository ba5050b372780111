package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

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
        return FileLookup.existsUnchecked(directory(mark).resolve(channel.name()));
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

    /** Returns the channels that have each mark. */
    public Map<Mark, List<ChannelId>> all() throws IOException {
        Map<Mark, List<ChannelId>> all = new EnumMap<>(Mark.class);
        for (Mark mark : Mark.values()) {
            all.put(
                    mark,
                    FileLookup.files(directory(mark)).stream()
                            .map(file -> String.valueOf(file.getFileName()))
                            .filter(ChannelId::isLegal)
                            .map(ChannelId::new)
                            .toList());
        }
        return all;
    }

    /** Sets the marks that {@link #all} has returned. */
    public void setAll(Map<Mark, List<ChannelId>> marks) throws IOException {
        for (Map.Entry<Mark, List<ChannelId>> mark : marks.entrySet()) {
            for (ChannelId channel : mark.getValue()) {
                set(channel, mark.getKey());
            }
        }
    }

    /** Whether the directory of the ledgers has nothing but marks. */
    public boolean areAlone() throws IOException {
        List<Path> directories = Stream.of(Mark.values()).map(this::directory).toList();
        try (Stream<Path> entries = Files.list(root)) {
            return entries.allMatch(directories::contains);
        }
    }

    /** Deletes all marks. */
    public void deleteAll() throws IOException {
        for (Mark mark : Mark.values()) {
            PrivateFiles.deleteTree(directory(mark));
        }
    }

    private Path directory(Mark mark) {
        return root.resolve("+" + mark.name().toLowerCase(Locale.ROOT));
    }
}
