package dev.grapevine.peer.setup;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an empty file for each channel that is in its first catch-up, so that a restart does not make the peer ready. */
record CatchUpMarks(Path storage) {
    private static final Logger log = LoggerFactory.getLogger(CatchUpMarks.class);

    void set(ChannelId channel) throws IOException {
        PrivateFiles.createFolder(directory());
        Files.write(file(channel), new byte[0]);
        DurableFile.syncDirectory(directory());
        DurableFile.syncDirectory(storage);
    }

    boolean has(ChannelId channel) {
        return Files.exists(file(channel));
    }

    void clear(ChannelId channel) {
        try {
            Files.deleteIfExists(file(channel));
        } catch (IOException e) {
            log.warn(
                    "Cannot delete {}, so the next start waits for blocks again: {}",
                    file(channel),
                    Printable.reason(e));
        }
    }

    private Path file(ChannelId channel) {
        return directory().resolve(channel.name());
    }

    private Path directory() {
        return storage.resolve("setup-channels");
    }
}
