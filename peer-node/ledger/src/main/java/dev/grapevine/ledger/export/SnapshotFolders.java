package dev.grapevine.ledger.export;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** Where snapshots are put, in Fabric's layout: {@code completed/CHANNEL/BLOCK}, and {@code temp} for those being written. */
public final class SnapshotFolders {
    private final Path completed;
    private final Path temporary;

    private SnapshotFolders(Path root) {
        this.completed = root.resolve("completed");
        this.temporary = root.resolve("temp");
    }

    /** Clears away what a crash left half written. */
    public static SnapshotFolders open(Path root) throws IOException {
        SnapshotFolders folders = new SnapshotFolders(root);
        ChannelFolders.delete(folders.temporary);
        return folders;
    }

    Path of(ChannelId channel, long block) {
        return completed.resolve(channel.name()).resolve(Long.toUnsignedString(block));
    }

    boolean exists(ChannelId channel, long block) {
        return FileLookup.existsUnchecked(of(channel, block));
    }

    /** Puts files into a folder. */
    interface Content {
        void write(Path folder) throws IOException;
    }

    /** Writes a snapshot: after a crash there is either the whole of it or nothing. Returns its folder. */
    Path write(ChannelId channel, long block, Content content) throws IOException {
        PrivateFiles.createFolder(temporary);
        Path begun = Files.createTempDirectory(temporary, channel + "-" + Long.toUnsignedString(block) + "-");
        try {
            content.write(begun);
            ChannelFolders.sync(begun);
            Path target = of(channel, block);
            PrivateFiles.createFolder(Objects.requireNonNull(target.getParent()));
            Files.move(begun, target, StandardCopyOption.ATOMIC_MOVE);
            ChannelFolders.sync(Objects.requireNonNull(target.getParent()));
            return target;
        } finally {
            ChannelFolders.delete(begun);
        }
    }
}
