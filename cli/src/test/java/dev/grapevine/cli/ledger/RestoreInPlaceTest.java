package dev.grapevine.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.migration.takeover.GoPeerLock;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Restores into the directory that the backup was made of. The differential test does so beside a real Go peer's files. */
class RestoreInPlaceTest {
    private static final ChannelId CHANNEL = RecordedChain.CHANNEL;
    private static final ChannelId LATER = new ChannelId("later");
    private static final String ASIDE = "before-restore~1";
    private static final String NEWER = "ledgers/ledgerlab/newer";
    private static final String PACKAGE = "lifecycle/chaincodes/basic.00.tar.gz";

    @TempDir
    private Path root;

    private Path data;

    @BeforeEach
    void backUpAndGoOn() throws IOException {
        data = root.resolve("data");
        Files.createDirectories(root.resolve("msp"));
        Files.writeString(root.resolve("core.yaml"), """
                peer: {localMspId: Org1MSP, fileSystemPath: data, address: "127.0.0.1:7051", tls: {enabled: false}}
                """);
        join(CHANNEL);
        write("format", "5\n");
        write("msp-id", "Org1MSP");
        write("incarnation", "1");
        write(PACKAGE, "a package");
        assertThat(CommandRun.of("ledger", "backup", "--stopped", "--config=" + root)
                        .exitCode())
                .isZero();
        write(NEWER, "after the backup");
        write("incarnation", "2");
    }

    private void join(ChannelId channel) throws IOException {
        try (LedgerDirectory ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE)) {
            ledgers.create(channel, RecordedChain.blocks().get(0).toByteString());
        }
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(data.resolve(name).resolveSibling(""));
        Files.writeString(data.resolve(name), text);
    }

    private CommandRun run(String... more) {
        return CommandRun.of(Stream.concat(
                        Stream.of("ledger", "backup", "restore", "--output=" + data, data + "/backups"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private String restore(String... more) {
        CommandRun run = run(more);
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(data.resolve("ledgers/ledgerlab/chain/CURRENT")).exists();
        assertThat(data.resolve(NEWER)).doesNotExist();
        return run.out();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.sorted().toList();
        }
    }

    private void assertRefused(String reason) throws IOException {
        List<Path> before = files();
        CommandRun run = run();
        assertThat(run.err()).contains(reason);
        assertThat(run.exitCode()).isOne();
        assertThat(files()).isEqualTo(before);
        assertThat(data.resolve("format")).hasContent("5");
    }

    @Test
    void setsAsideOnlyWhatTheBackupReplaces() throws IOException {
        List<String> staying = List.of(
                "ledgersData/chains/file",
                "transientstore/CURRENT",
                "lifecycle/chaincodes/later.00.tar.gz",
                "externalbuilder/builds/file",
                "snapshots/completed/file",
                "renewal");
        for (String name : staying) {
            write(name, name);
        }
        write(PACKAGE, "damaged");
        write("lease-votes", "newer");
        join(LATER);

        assertThat(restore())
                .contains(data.resolve(ASIDE).toString(), "kept the channels that the backup lacks: later");

        staying.forEach(name -> assertThat(data.resolve(name)).hasContent(name));
        assertThat(data.resolve("ledgers/later/chain")).exists();
        assertThat(data.resolve(PACKAGE)).hasContent("a package");
        assertThat(data.resolve("incarnation")).hasContent("1");
        assertThat(data.resolve("lease-votes")).doesNotExist();
        assertThat(data.resolve("restored")).exists();
        for (String name : List.of(NEWER, "ledgers/ledgerlab/chain/CURRENT", "lease-votes", "incarnation", "format")) {
            assertThat(data.resolve(ASIDE).resolve(name)).exists();
        }
        assertThat(run("--json").json().path("set_aside")).hasSize(2);
        assertThat(data.resolve(ASIDE).resolve(NEWER)).exists();
    }

    @Test
    void theMarksOfOtherChannelsStaySoThatNoneIsTakenOverAgain() throws IOException {
        ChannelMarks marks = new ChannelMarks(data.resolve("ledgers"));
        marks.set(LATER, Mark.UNJOINED);
        marks.set(CHANNEL, Mark.PAUSED);

        restore();

        assertThat(marks.has(LATER, Mark.UNJOINED)).isTrue();
        assertThat(marks.has(CHANNEL, Mark.PAUSED)).isFalse();
    }

    @Test
    void anOlderFormatKeepsNoNewerLedger() throws IOException {
        join(LATER);
        write("format", "6\n");

        assertThat(restore())
                .contains("set aside the channels that the backup lacks, because its format is older: later");

        assertThat(data.resolve("format")).hasContent("5");
        assertThat(data.resolve("ledgers/later")).doesNotExist();
        assertThat(data.resolve(ASIDE).resolve("ledgers/later/chain")).exists();
    }

    @Test
    void oneChannelChangesNothingElse() throws IOException {
        join(LATER);
        write("format", "6\n");

        Files.delete(data.resolve("backup-id"));

        restore("-c", CHANNEL.name());

        assertThat(data.resolve("format")).hasContent("6");
        assertThat(data.resolve("incarnation")).hasContent("2");
        assertThat(data.resolve("backup-id")).doesNotExist();
        assertThat(data.resolve("ledgers/later/chain")).exists();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void linkedLedgersStayOnTheirVolume() throws IOException {
        Path shared = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(shared) && !Files.getFileStore(shared).equals(Files.getFileStore(root)));
        Path volume = Files.createTempDirectory(shared, "ledgers");
        try {
            PrivateFiles.deleteTree(data.resolve("ledgers"));
            Files.createSymbolicLink(data.resolve("ledgers"), volume);
            write(NEWER, "after the backup");

            assertThat(restore()).contains(volume.resolve(ASIDE).toString());

            assertThat(data.resolve("ledgers")).isSymbolicLink();
            assertThat(volume.resolve(ASIDE).resolve("ledgerlab/newer")).exists();
        } finally {
            PrivateFiles.deleteTree(volume);
        }
        assertRefused("which does not exist; mount the volume");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkToOneLedgerIsRefused() throws IOException {
        Path chain = data.resolve("ledgers/ledgerlab/chain");
        Files.createSymbolicLink(chain, Files.move(chain, root.resolve("elsewhere")));

        assertRefused("chain is a link");
    }

    @Test
    void aRefusalOrADamagedBackupChangesNothing() throws IOException {
        try (FolderLock running = FolderLock.tryTake(data, FolderFormat.CURRENT).orElseThrow()) {
            assertRefused("a peer or another restore is using");
        }
        write("shadow", "");
        assertRefused("is not empty");
        Files.delete(data.resolve("shadow"));

        String id = Files.readString(data.resolve("backup-id"));
        write("backup-id", "another");
        assertRefused("the backup is of another directory");
        write("backup-id", id);
        write("msp-id", "Org2MSP");
        assertRefused("belongs to Org1MSP");
        write("msp-id", "Org1MSP");

        try (Stream<Path> files = Files.list(data.resolve("backups/files"))) {
            Files.delete(files.findFirst().orElseThrow());
        }
        assertRefused("is missing");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aRunningGoPeerKeepsItsDirectory() throws IOException {
        write("ledgersData/fileLock/CURRENT", "");

        try (GoPeerLock running = GoPeerLock.take(data)) {
            assertRefused("a Go peer or one of its commands is using");
        }
    }

    @Test
    void anInterruptedExchangeStartsNoPeerAndLosesNothing() throws IOException {
        join(LATER);
        // This directory makes the exchange fail after the ledger has moved.
        write("incarnation.new/obstacle", "");

        assertThat(run().err()).contains("run the restore again");
        assertThatThrownBy(() -> FolderLock.tryTake(data, FolderFormat.CURRENT))
                .hasMessageContaining("holds an unfinished restore");

        PrivateFiles.deleteTree(data.resolve("incarnation.new"));
        assertThat(run("-c", CHANNEL.name()).err()).contains("another unfinished restore");
        restore();
        assertThat(data.resolve("format")).hasContent("5");
        assertThat(data.resolve("ledgers/later/chain")).exists();
        assertThat(data.resolve(ASIDE).resolve(NEWER)).exists();
    }

    @Test
    void theDirectoryOfAGoPeerIsRefused() throws IOException {
        Path go = Files.createDirectories(root.resolve("go/ledgersData")).resolveSibling("");

        CommandRun run = CommandRun.of("ledger", "backup", "restore", "--output=" + go, data + "/backups");

        assertThat(run.err()).contains("is not empty");
        assertThat(go.resolve("ledgers")).doesNotExist();
    }

    @Test
    void aRepeatedRestoreKeepsThePackagesOfAGoPeer() throws IOException {
        write("format", "restoring\n");
        write("ledgersData/chains/file", "");
        write("lifecycle/chaincodes/go.00.tar.gz", "");

        restore();

        assertThat(data.resolve("lifecycle/chaincodes/go.00.tar.gz")).exists();
    }
}
