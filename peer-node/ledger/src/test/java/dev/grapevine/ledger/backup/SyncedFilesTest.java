package dev.grapevine.ledger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files beside a ledger survive a power cut once the call that writes them has returned. */
class SyncedFilesTest {
    private static final String CHANNEL = TestChain.CHANNEL.name();

    @TempDir
    Path root;

    /** RocksDB truncates its log as it closes, which dirties a page of what it has synced. But only a sync of the log raises the height mark. */
    @Test
    void theLogAndTheDirectoryOfAJoinedLedgerBeforeItsName() throws Exception {
        try (LedgerDirectory ledgers = LedgerDirectory.open(root, Meters.NONE)) {
            assertThat(Syncs.during(root, () -> ledgers.create(TestChain.CHANNEL, TestChain.genesis())))
                    .endsWith("_" + TestChain.CHANNEL, "");
            assertThat(new HeightMark(ledgers.database(TestChain.CHANNEL))
                            .read()
                            .height())
                    .isOne();
        }
    }

    @Test
    void theLeavingOfAChannelItsReturnAndItsRemoval() throws Exception {
        try (LedgerDirectory ledgers = LedgerDirectory.open(root, Meters.NONE)) {
            ledgers.create(TestChain.CHANNEL, TestChain.genesis());

            assertThat(Syncs.during(root, () -> ledgers.leave(TestChain.CHANNEL)))
                    .containsExactly(CHANNEL);
            assertThat(Syncs.during(root, () -> ledgers.resume(TestChain.CHANNEL)))
                    .containsExactly(CHANNEL);
            assertThat(Syncs.during(root, () -> ledgers.remove(TestChain.CHANNEL)))
                    .containsExactly("");
        }
    }

    @Test
    void aMarkAndItsRemoval() throws Exception {
        ChannelMarks marks = new ChannelMarks(root);

        assertThat(Syncs.during(root, () -> marks.set(TestChain.CHANNEL, Mark.PAUSED)))
                .containsExactly("", "+paused", "");
        assertThat(Syncs.during(root, () -> marks.clear(TestChain.CHANNEL, Mark.PAUSED)))
                .containsExactly("+paused");
    }

    @Test
    void anObjectOfTheArchiveAndTheDirectoriesAboveIt() throws Exception {
        ObjectStore.Content content = new ObjectStore.Content() {
            @Override
            public long size() {
                return 1;
            }

            @Override
            public InputStream open() {
                return new ByteArrayInputStream(new byte[1]);
            }
        };

        assertThat(Syncs.during(root, () -> new DirectoryStore(root).put("channel/segment", content)))
                .map(name -> name.replaceAll("\\d", ""))
                .containsExactly("", "channel/.unfinished", "channel", "");
    }

    @Test
    void aBackupsContentBeforeItsManifestAndEachRestoredFile() throws Exception {
        Path data = root.resolve("data");
        BackupDirectory backups = new BackupDirectory(root.resolve("backups"));
        try (LedgerDirectory ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE)) {
            ledgers.create(TestChain.CHANNEL, TestChain.genesis());
            ledgers.marks().set(TestChain.CHANNEL, Mark.PAUSED);
            Files.writeString(data.resolve("format"), "5\n");
            PeerBackup backup = new PeerBackup(data, ledgers, backups, 1, (name, conditions) -> {});

            assertThat(Syncs.during(
                            root.resolve("backups"),
                            () -> backup.ofRunning(Optional.empty(), channel -> Optional.empty(), Progress.NONE)))
                    .endsWith("files/incoming", "files", "", "1.manifest.new", "");
        }

        Path restored = root.resolve("restored");
        assertThat(Syncs.during(restored, () -> new Restore(backups, backups.read(1)).into(restored, Progress.NONE)))
                .contains("ledgers")
                .endsWith("");
        assertThat(Syncs.unsynced(restored, "format|CURRENT|MANIFEST.*|.*\\.(log|sst|blob)"))
                .isEmpty();
    }

    @Test
    void theDirectoriesOfARestoreBeforeItsFormat() throws Exception {
        Restore restore = backUp();
        Path restored = root.resolve("restored");
        Files.createDirectories(restored.resolve(PeerBackup.LIFECYCLE));

        assertThat(Syncs.during(restored, () -> restore.into(restored, Progress.NONE)))
                .endsWith("ledgers", PeerBackup.LIFECYCLE, "", "format.new", "");
    }

    @Test
    void theDirectoryOfARestoredDatabase() throws Exception {
        Restore restore = backUp();
        Path database = Files.createDirectories(root.resolve("restored/chain"));

        assertThat(Syncs.during(database, () -> restore.database(TestChain.CHANNEL, database, Progress.NONE)))
                .endsWith("");
    }

    @Test
    void theMovesOfARestoreInPlace() throws Exception {
        Path data = root.resolve("data");
        InPlaceRestore restore = new InPlaceRestore(backUp(), data);

        assertThat(Syncs.during(data, () -> restore.run(Progress.NONE)))
                .containsSubsequence("ledgers/before-restore~1", "before-restore~1", "ledgers", "format.new");
    }

    @Test
    void theDiscardingOfAnUnfinishedRestore() throws Exception {
        Files.write(root.resolve(PeerBackup.FORMAT), Restore.UNFINISHED.toByteArray());

        assertThat(Syncs.during(root, () -> Restore.discardUnfinished(root))).startsWith("");
    }

    @Test
    void theNamesOfNewDirectoriesForLedgersAndBackups() throws Exception {
        assertThat(Syncs.during(root, this::backUp))
                .startsWith("data", "")
                .containsSubsequence("data/ledgers", "", "backups");
    }

    @Test
    void theDeletionOfABackup() throws Exception {
        BackupDirectory backups = backUp().backups();

        assertThat(Syncs.during(backups.root(), () -> backups.delete(1))).containsExactly("");
    }

    /** Backs up a new peer in the directory {@code data}. */
    private Restore backUp() throws Exception {
        Path data = root.resolve("data");
        BackupDirectory backups = new BackupDirectory(root.resolve("backups"));
        try (LedgerDirectory ledgers = LedgerDirectory.open(LedgerFile.rootIn(data), Meters.NONE)) {
            ledgers.create(TestChain.CHANNEL, TestChain.genesis());
            Files.writeString(data.resolve(PeerBackup.FORMAT), "5\n");
            PeerBackup backup = new PeerBackup(data, ledgers, backups, 1, (name, conditions) -> {});
            return new Restore(
                    backups, backup.ofStopped(Optional.empty(), Progress.NONE).manifest());
        }
    }
}
