package dev.grapevine.ledger.backup;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.lock.LockFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files that belong to no completed backup, because a backup is running or was killed.
 *
 * @param data the peer's directory
 */
public record UnfinishedBackup(Path data, BackupDirectory backups) {
    /** Deletes the files unless a backup is using them, and then says so. It takes no lock if there are none, so that no backup fails. */
    public Optional<String> erase() throws IOException {
        if (!FileLookup.exists(backups.root()) || leftovers().isEmpty()) {
            return Optional.empty();
        }
        Optional<? extends Closeable> lock = LockFile.tryTake(backups.root().resolve(DirectoryLock.FILE));
        if (lock.isEmpty()) {
            return Optional.of("a backup is being written to " + backups.root());
        }
        try (Closeable held = lock.get()) {
            for (Path leftover : leftovers()) {
                PrivateFiles.deleteTree(leftover);
            }
            return Optional.empty();
        }
    }

    private List<Path> leftovers() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path scratch : List.of(
                backups.root().resolve(BackupWriter.SCRATCH),
                data.resolve(ChannelBackup.LEDGERS).resolve(ChannelBackup.SCRATCH))) {
            if (FileLookup.exists(scratch)) {
                found.add(scratch);
            }
        }
        try {
            found.addAll(backups.content().others(backups.usedContent()));
        } catch (ContentStore.DamagedException e) {
            // Any file may belong to the damaged backup, which is named among those that hold purged data.
        }
        return found;
    }
}
