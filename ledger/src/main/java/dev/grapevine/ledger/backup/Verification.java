package dev.grapevine.ledger.backup;

import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks a backup without changing it. It first compares every file with its hash. Then it opens each ledger in a temporary directory, where
 * the tables are symbolic links into the backup, to find damage that the peer's own files already had.
 */
public record Verification(BackupDirectory backups, Manifest backup) {
    /**
     * A ledger that has passed the checks.
     *
     * @param state the height and commit hash of its state, which is behind the blocks during a rebuild
     */
    public record VerifiedLedger(ChannelId channel, long height, Savepoint state) {}

    /** Runs the checks. If files are damaged, the exception names all of them. */
    public List<VerifiedLedger> run(Progress progress) throws IOException {
        checkHashes(progress);
        List<VerifiedLedger> ledgers = new ArrayList<>();
        for (ChannelId channel : backup.heights().keySet()) {
            progress.report("checking the ledger of channel " + channel);
            Path scratch = Files.createTempDirectory("grapevine-backup");
            try {
                layOut(channel, scratch);
                ledgers.add(check(channel, scratch.resolve(ChannelBackup.chain(channel))));
            } catch (LedgerException e) {
                throw new IOException(
                        "backup " + backup.number() + " matches its hashes, but its ledger fails the check: "
                                + String.valueOf(e.getMessage()).replaceFirst("; stop the peer.*", ""),
                        e);
            } finally {
                PrivateFiles.deleteTree(scratch);
            }
        }
        return ledgers;
    }

    private void checkHashes(Progress progress) throws IOException {
        ByteProgress read = new ByteProgress(progress, "reading backup " + backup.number(), backup.size());
        List<String> damage = new ArrayList<>();
        for (Part part : backup.parts()) {
            try {
                backups.content().read(part, OutputStream.nullOutputStream(), read);
            } catch (ContentStore.DamagedException e) {
                damage.add(String.valueOf(e.getMessage()));
            }
        }
        if (!damage.isEmpty()) {
            // A newer backup may have displaced this one meanwhile.
            backups.requirePresent(backup.number());
            throw new IOException("backup " + backup.number() + " is damaged:\n  " + String.join("\n  ", damage)
                    + "\nDelete these files and make a new backup, which then copies them again");
        }
    }

    private void layOut(ChannelId channel, Path scratch) throws IOException {
        Restore restore = new Restore(backups, backup.restrictedTo(channel));
        for (Map.Entry<String, List<Part>> entry : restore.files().entrySet()) {
            Path file = scratch.resolve(entry.getKey());
            if (ChannelBackup.isTable(entry.getKey())) {
                PrivateFiles.createFolder(Objects.requireNonNull(file.getParent()));
                Path stored = backups.content().file(entry.getValue().get(0).hash());
                Files.createSymbolicLink(file, stored.toAbsolutePath());
            } else if (entry.getKey().startsWith(ChannelBackup.LEDGERS + "/")) {
                restore.write(entry.getValue(), file, bytes -> {});
            }
        }
    }

    private static VerifiedLedger check(ChannelId channel, Path database) {
        try (BlockStore store = BlockStore.open(channel, database)) {
            store.run(open -> {
                // A compaction could fill the temporary directory with copies of the tables.
                open.db().pauseBackgroundWork();
                open.db().verifyChecksum();
            });
            Chain chain = new Chain(store);
            chain.verify();
            return new VerifiedLedger(channel, chain.height(), store.use(StateNotes::savepoint));
        }
    }
}
