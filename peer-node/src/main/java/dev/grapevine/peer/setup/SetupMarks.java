package dev.grapevine.peer.setup;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.snapshot.SnapshotMetadata;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The empty files in which the setup stores what must outlast a restart. Earlier releases ignore those that they do not know.
 *
 * <p>{@code setup-channels} has a file for each channel in its first catch-up, and {@code setup-unjoined} for each
 * channel that the setup must not join again.
 */
public record SetupMarks(Path storage) {
    private static final Logger log = LoggerFactory.getLogger(SetupMarks.class);

    /** Keeps the setup from joining a channel again whose ledger is about to be deleted. */
    public void noteUnjoin(ChannelId channel) {
        unjoined(channel).setOrWarn();
    }

    /** The peer has never been ready. */
    Mark newPeer() {
        return new Mark(storage.resolve("setup-new"));
    }

    Mark catchingUp(ChannelId channel) {
        return new Mark(storage.resolve("setup-channels").resolve(channel.name()));
    }

    Mark unjoined(ChannelId channel) {
        return new Mark(storage.resolve("setup-unjoined").resolve(channel.name()));
    }

    /** The peer has joined from this snapshot, so it does not undo an unjoin. */
    Mark used(SnapshotMetadata snapshot) {
        return new Mark(storage.resolve("setup-snapshots").resolve(Hex.of(snapshot.hash())));
    }

    record Mark(Path file) {
        boolean isSet() {
            return FileLookup.existsUnchecked(file);
        }

        void set() throws IOException {
            Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
            PrivateFiles.createFolder(directory);
            Files.write(file, new byte[0]);
            DurableDirectories.sync(directory);
        }

        /** A full disk must fail neither a start, nor the unjoin that would free it. */
        void setOrWarn() {
            try {
                set();
            } catch (IOException e) {
                log.warn("Cannot write a mark for peer.setup: file={} reason={}", file, Printable.reason(e));
            }
        }

        void clear() {
            try {
                DurableDirectories.delete(file);
            } catch (IOException e) {
                log.warn("Cannot delete a mark of peer.setup: file={} reason={}", file, Printable.reason(e));
            }
        }
    }
}
