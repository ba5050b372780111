package dev.grapevine.ledger.backup;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.rocks.DatabaseFiles;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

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
            Path scratch = PrivateFiles.createTemporary("grapevine-backup");
            try {
                layOut(channel, scratch);
                ledgers.add(check(channel, scratch.resolve(ChannelBackup.chain(channel))));
            } catch (LedgerException e) {
                throw new IOException(
                        "backup " + backup.number() + " matches its hashes, but its ledger fails the check: "
                                + e.damage().orElse(e.getMessage()),
                        e);
            } finally {
                PrivateFiles.deleteTree(scratch);
            }
        }
        return ledgers;
    }

    /**
     * Checks a channel of a backup that is being written. It reads only the tables that no earlier backup has, and the end of the chain.
     *
     * @param isNew whether a path's content was copied by this backup
     * @return the damage of the ledger; empty if there is none
     * @throws IOException if the copy is damaged only because the files in the backup directory are
     */
    Optional<String> damageOfNew(ChannelId channel, Predicate<String> isNew, Path scratch, Progress progress)
            throws IOException {
        layOut(channel, scratch);
        Optional<String> damage = damageOfCopy(
                channel,
                scratch.resolve(ChannelBackup.chain(channel)),
                name -> isNew.test(ChannelBackup.chain(channel) + "/" + name),
                progress);
        List<String> own = damage.isPresent()
                ? damagedParts(backup.restrictedTo(channel), "the backup's files", progress)
                : List.of();
        if (!own.isEmpty()) {
            throw new IOException("the backup directory is damaged:" + withRemedy(own));
        }
        return damage;
    }

    /**
     * Opens a copy of a database, and describes its damage. Only the files that the database uses count, because a killed peer leaves
     * unfinished ones.
     *
     * @param isUnchecked whether the file with a name has to be compared with its checksums
     */
    static Optional<String> damageOfCopy(
            ChannelId channel, Path database, Predicate<String> isUnchecked, Progress progress) throws IOException {
        try (BlockStore store = BlockStore.open(channel, database)) {
            store.run(open -> open.db().pauseBackgroundWork());
            for (String name : store.use(open -> open.db().getLiveFiles(false)).files) {
                progress.report("checking the copy of channel " + channel);
                Path file = Path.of(database + name);
                // RocksDB notices a missing file only when it needs the file.
                boolean isChecked = ChannelBackup.isTable(name)
                        && (isUnchecked.test(name.substring(1)) || !FileLookup.exists(file));
                Optional<String> damage = isChecked ? DatabaseFiles.damage(file, 0) : Optional.empty();
                if (damage.isPresent()) {
                    return damage;
                }
            }
            Chain unused = new Chain(store);
            return Optional.empty();
        } catch (LedgerException e) {
            return Optional.of(e.damage().orElseThrow(() -> e).replace(database + "/", ""));
        }
    }

    private void checkHashes(Progress progress) throws IOException {
        List<String> damage = damagedParts(backup, "backup " + backup.number(), progress);
        if (!damage.isEmpty()) {
            // A newer backup may have displaced this one meanwhile.
            backups.requirePresent(backup.number());
            throw new IOException("backup " + backup.number() + " is damaged:" + withRemedy(damage));
        }
    }

    private List<String> damagedParts(Manifest manifest, String name, Progress progress) throws IOException {
        ByteProgress read = new ByteProgress(progress, "reading " + name, manifest.size());
        List<String> damage = new ArrayList<>();
        for (Part part : manifest.parts()) {
            try {
                backups.content().read(part, OutputStream.nullOutputStream(), read);
            } catch (ContentStore.DamagedException e) {
                damage.add(String.valueOf(e.getMessage()));
            }
        }
        return damage;
    }

    private static String withRemedy(List<String> damage) {
        return "\n  " + String.join("\n  ", damage)
                + "\nMake a new backup, which copies these files again if the peer still has them";
    }

    void layOut(ChannelId channel, Path scratch) throws IOException {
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
