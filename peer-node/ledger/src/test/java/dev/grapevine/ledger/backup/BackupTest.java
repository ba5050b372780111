package dev.grapevine.ledger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.extension.VoterRecord;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a peer with one open channel, whose blocks and commit hashes a Go peer has recorded. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Tag("slow")
@Tag("full")
class BackupTest {
    private static final ChannelId CHANNEL = RecordedChain.CHANNEL;
    private static final ChannelId OTHER = new ChannelId("other");
    private static final List<Block> BLOCKS = RecordedChain.blocks().subList(0, 30);
    private static final String PACKAGE = "lifecycle/chaincodes/basic.00.tar.gz";
    private static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), ForkJoinPool.commonPool());

    @TempDir
    private Path root;

    private final TestChain signer = new TestChain(CHANNEL);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private Path data;
    private BackupDirectory backups;
    private LedgerDirectory ledgers;
    private RocksLedger ledger;
    private int keep = 2;

    /** The reopening leaves the first blocks in tables and blob files, and the later ones are in the log. */
    @BeforeEach
    void start() throws IOException {
        data = root.resolve("data");
        backups = new BackupDirectory(root.resolve("backups"));
        ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE);
        ledgers.create(CHANNEL, BLOCKS.get(0).toByteString());
        Files.writeString(data.resolve("format"), "5\n");
        Files.createDirectories(data.resolve(PACKAGE).getParent());
        Files.writeString(data.resolve(PACKAGE), "a package");
        ledger = ledgers.open(CHANNEL, loop, SETTINGS);
        growTo(4);
        switchTo(data);
        growTo(6);
    }

    @AfterEach
    void stop() {
        ledger.close();
        ledgers.close();
        loop.close();
    }

    private void switchTo(Path directory) throws IOException {
        ledger.close();
        ledgers.close();
        data = directory;
        ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE);
        ledger = ledgers.open(CHANNEL, loop, SETTINGS);
    }

    private void growTo(int height) {
        for (Block block : BLOCKS.subList((int) ledger.chain().height(), height)) {
            CompletableFuture<Throwable> failure = new CompletableFuture<>();
            ledger.append(signer.signed(block), failure::complete);
            assertThat(failure.join()).isNull();
        }
        while (ledger.validatedHeight() < height) {
            assertThat(Thread.interrupted()).isFalse();
            LockSupport.parkNanos(1_000_000);
        }
    }

    private CompletedBackup backUp() throws IOException {
        return backUp(Optional.empty(), Progress.NONE);
    }

    private CompletedBackup backUp(Optional<ChannelId> only, Progress progress) throws IOException {
        return new PeerBackup(data, ledgers, backups, keep, (name, conditions) -> {})
                .ofRunning(only, channel -> Optional.of(ledger).filter(any -> channel.equals(CHANNEL)), progress);
    }

    private Verification.VerifiedLedger verify(Manifest backup) throws IOException {
        return new Verification(backups, backups.read(backup.number()))
                .run(Progress.NONE)
                .get(0);
    }

    private Path restore(Manifest backup) throws IOException {
        Path target = root.resolve("restored" + backup.number());
        new Restore(backups, backup).into(target, Progress.NONE);
        return target;
    }

    private static ByteString commitHash(long height) {
        return ClaimedVerdict.of(BLOCKS.get((int) height - 1)).commitHash();
    }

    private static List<Path> tree(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.sorted().toList();
        }
    }

    private static Progress once(Runnable action) {
        AtomicBoolean done = new AtomicBoolean();
        return status -> {
            if (!done.getAndSet(true)) {
                action.run();
            }
        };
    }

    private static Progress cancellingAt(int report) {
        AtomicInteger reports = new AtomicInteger();
        return status -> {
            if (reports.incrementAndGet() == report) {
                throw new CancellationException();
            }
        };
    }

    private void addPausedChannel() throws IOException {
        ledgers.create(OTHER, BLOCKS.get(0).toByteString());
        ledgers.marks().set(OTHER, Mark.PAUSED);
    }

    @Test
    void everyBackupDuringCommitsAndARebuildHasTheCommitHashOfItsHeightAndCatchesUp() throws IOException {
        keep = Integer.MAX_VALUE;
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> {
                    growTo(15);
                    ledger.rebuild(0);
                    growTo(25);
                },
                task -> new Thread(task).start());
        List<Manifest> taken = new ArrayList<>();
        do {
            taken.add(backUp().manifest());
        } while (!load.isDone() && taken.size() < 8);
        load.join();

        for (Manifest backup : taken) {
            Verification.VerifiedLedger found = verify(backup);
            assertThat(found.height()).isGreaterThanOrEqualTo(backup.heights().get(CHANNEL));
            if (found.state().height() > 1) {
                assertThat(found.state().commitHash())
                        .isEqualTo(commitHash(found.state().height()));
            }
        }
        switchTo(restore(taken.get(taken.size() / 2)));
        growTo(30);
        assertThat(ledger.state().savepoint().commitHash()).isEqualTo(commitHash(30));
    }

    @Test
    void commitsContinueAndTheLedgerCanBeReopenedOrLeftWhileItsFilesAreCopied() throws IOException {
        CompletedBackup backup = backUp(Optional.empty(), once(() -> {
            growTo(10);
            ledger.close();
            ledgers.open(CHANNEL, loop, SETTINGS).close();
        }));

        assertThat(verify(backup.manifest()).height()).isEqualTo(6);
        assertThat(FileLookup.entries(data.resolve("ledgers"))).containsExactly(data.resolve("ledgers/" + CHANNEL));
    }

    @Test
    void aBackupDuringWhichAFileHasChangedIsRepeated() throws IOException {
        File file = data.resolve(PACKAGE).toFile();
        Progress changing = status -> {
            if (status.contains("packages") && file.length() < 10) {
                assertThatCode(() -> Files.writeString(file.toPath(), "another package"))
                        .doesNotThrowAnyException();
            }
        };

        assertThatThrownBy(() -> backUp(Optional.empty(), changing))
                .hasMessage(PACKAGE + " has changed during the backup; try again");

        assertThat(restore(backUp().manifest()).resolve(PACKAGE)).hasContent("another package");
    }

    @Test
    void aLaterBackupCopiesOnlyWhatIsNewEvenAfterARestore() throws IOException {
        Manifest first = backUp().manifest();
        assertThat(first.parts()).anyMatch(part -> part.path().endsWith(".blob"));
        assertThat(backUp().copiedBytes()).isZero();

        switchTo(restore(first));
        CompletedBackup third = backUp();

        long inherited = first.parts().stream()
                .filter(part -> part.path().endsWith(".blob"))
                .mapToLong(Part::size)
                .sum();
        assertThat(third.copiedBytes()).isLessThanOrEqualTo(third.manifest().size() - inherited);
        assertThat(verify(third.manifest()).state().commitHash()).isEqualTo(commitHash(6));
    }

    @Test
    void aRestoredDirectoryHasPackagesMarksAndSnapshotRequestsAndOnlyItsOwnerCanReadIt() throws IOException {
        addPausedChannel();
        ledger.snapshots().submit(20).value();
        Files.writeString(data.resolve("incarnation"), "17");
        Files.writeString(data.resolve("priv_sk"), "a key");

        Manifest backup = backUp().manifest();
        Path restored = restore(backup);

        assertThat(backup.heights()).containsEntry(CHANNEL, 6L).containsEntry(OTHER, 1L);
        assertThat(restored.resolve(PACKAGE)).hasContent("a package");
        assertThat(restored.resolve("format")).hasContent("5");
        assertThat(restored.resolve("incarnation")).hasContent("17");
        assertThat(restored.resolve("priv_sk")).doesNotExist();
        for (Path file : Stream.concat(tree(restored).stream(), tree(backups.root()).stream())
                .toList()) {
            if (!file.endsWith("lock")) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("%s", file)
                        .endsWith("------");
            }
        }
        switchTo(restored);
        assertThat(ledgers.marks().has(OTHER, Mark.PAUSED)).isTrue();
        assertThat(ledger.snapshots().pending()).containsExactly(20L);
    }

    @Test
    void backupsOfOneChannelAndOfAllAreKeptSeparately() throws IOException {
        addPausedChannel();
        keep = 1;
        Manifest all = backUp().manifest();
        backUp(Optional.of(CHANNEL), Progress.NONE);
        growTo(8);
        Manifest one = backUp(Optional.of(CHANNEL), Progress.NONE).manifest();

        assertThat(backups.numbers()).containsExactly(3L, 1L);
        assertThat(backups.newest(Optional.empty())).isEqualTo(all);
        assertThat(backups.newest(Optional.of(CHANNEL))).isEqualTo(one);
        assertThat(tree(restore(all.restrictedTo(CHANNEL)))).noneMatch(file -> file.endsWith("other"));

        backups.delete(1);
        assertThat(FileLookup.entries(backups.content().directory()))
                .hasSameElementsAs(one.parts().stream()
                        .map(part -> backups.content().file(part.hash()))
                        .toList());
    }

    @Test
    void theLastBackupOfALostChannelStays() throws IOException {
        keep = 1;
        addPausedChannel();
        backUp();
        Files.delete(data.resolve("ledgers/other/chain/CURRENT"));
        assertThatThrownBy(this::backUp).hasMessageContaining("lacks RocksDB's CURRENT");

        ledgers.remove(OTHER);
        backUp();

        assertThat(backUp().warning()).get().asString().startsWith("the backups [1] are kept");
        assertThat(backups.numbers()).containsExactly(3L, 1L);

        backups.delete(1);
        assertThat(backUp().warning()).isEmpty();
    }

    @Test
    void thePeersOwnDirectoriesCannotHoldTheBackups() throws IOException {
        Path link = Files.createSymbolicLink(root.resolve("link"), data.resolve("ledgers"));
        for (Path wrong : List.of(data, data.resolve("ledgers/_old"), link.resolve("_new/backups"))) {
            backups = new BackupDirectory(wrong);
            assertThatThrownBy(this::backUp).hasMessageEndingWith("which the peer uses for its own files");
        }
    }

    @Test
    void theSeriesOfBackupsBeginsAlthoughItsIdCannotBeWritten() throws IOException {
        Path obstacle = Files.createDirectory(data.resolve("backup-id.new"));
        Manifest first = backUp().manifest();
        assertThat(restore(first).resolve("backup-id")).hasContent(first.source());

        Files.delete(obstacle);

        assertThat(backUp().manifest().source()).isEqualTo(first.source());
        assertThat(data.resolve("backup-id")).hasContent(first.source());
    }

    @Test
    void aBackupThatIsCancelledAtAnyPointLeavesTheLastGoodOneAndNothingElse() throws IOException {
        keep = 1;
        Manifest good = backUp().manifest();
        List<Path> before = tree(backups.root());
        growTo(8);
        switchTo(data);

        int point = 1;
        for (; backups.numbers().contains(1L); point++) {
            assertThat(tree(backups.root())).isEqualTo(before);
            try {
                backUp(Optional.empty(), cancellingAt(point));
            } catch (CancellationException expected) {
                assertThat(backups.read(1)).isEqualTo(good);
            }
        }

        assertThat(point).isGreaterThan(5);
        assertThat(verify(backups.newest(Optional.empty())).height()).isEqualTo(8);
    }

    @Test
    void aBackupIsRefusedDuringAnotherOneOrIfAChannelIsNotOpenOrTheDirectoryHasAnotherPeersBackups()
            throws IOException {
        backUp(
                Optional.empty(),
                once(() -> assertThatThrownBy(this::backUp).hasMessageStartingWith("another backup is using")));
        assertThatThrownBy(() -> backUp(Optional.of(OTHER), Progress.NONE))
                .hasMessage("this peer is not in channel 'other'");

        ledgers.create(OTHER, BLOCKS.get(0).toByteString());
        assertThatThrownBy(this::backUp).hasMessageStartingWith("channel other is not open");

        Path id = data.resolve("backup-id");
        for (byte[] damaged : List.of(Arrays.copyOf(Files.readAllBytes(id), 10), new byte[] {-1})) {
            Files.write(id, damaged);
            assertThatThrownBy(this::backUp).hasMessageStartingWith(id + " is damaged; write the word");
        }

        Files.delete(id);
        assertThatThrownBy(this::backUp).hasMessageContaining("holds the backups of another peer");
        assertThat(backups.numbers()).containsExactly(1L);

        ledgers.remove(OTHER);
        Files.writeString(id, backups.read(1).source() + "\n");
        assertThat(backUp().manifest().number()).isEqualTo(2);

        Files.delete(id);
        Files.move(backups.root(), root.resolve("moved-away"));
        assertThat(backUp().manifest().number()).isOne();
    }

    @Test
    void damagedContentIsReportedAndNeverRestoredAndTheNextBackupReplacesIt() throws IOException {
        Manifest backup = backUp().manifest();
        Path blob = stored(backup, ".blob");
        flipAByte(blob);

        assertThatThrownBy(() -> verify(backup)).hasMessageContaining(blob + " does not match its hash");
        assertThatThrownBy(() -> restore(backup)).hasMessageContaining(blob + " does not match its hash");
        assertThat(root.resolve("restored1/format")).hasContent("restoring");

        assertThat(verify(backUp().manifest()).height()).isEqualTo(6);
        assertThat(verify(backup).height()).isEqualTo(6);

        keep = 3;
        Files.delete(blob);
        assertThatThrownBy(() -> verify(backup)).hasMessageContaining(blob + " is missing");
        backUp();
        assertThat(verify(backup).height()).isEqualTo(6);
    }

    @Test
    void damageThatThePeersOwnFilesHadIsFoundToo() throws IOException {
        growTo(30);
        switchTo(data);
        ledger.close();
        for (Path file : tree(data)) {
            if (file.toString().endsWith(".blob")) {
                flipAByte(file);
            }
        }

        assertThatThrownBy(() -> new PeerBackup(data, ledgers, backups, keep, (name, conditions) -> {})
                        .ofStopped(Optional.empty(), Progress.NONE))
                .hasMessageContaining("does not match its checksums. No backup was made");

        // Earlier versions copied the files unchecked.
        ChannelId channel = ledger.channel();
        Manifest backup;
        try (BackupWriter writer = BackupWriter.begin(backups, Progress.NONE)) {
            for (Path file : FileLookup.entries(data.resolve(ChannelBackup.chain(channel)))) {
                writer.add(
                        "copying",
                        List.of(BackupWriter.Source.whole(data.relativize(file).toString(), file)));
            }
            writer.addChannel(channel, ledger.height());
            backup = writer.commit("0", Optional.empty(), keep).manifest();
        }

        assertThatThrownBy(() -> verify(backup)).hasMessageContaining("matches its hashes, but its ledger fails");
        Files.delete(data.resolve(PeerBackup.ID));
        assertThatThrownBy(() -> new InPlaceRestore(new Restore(backups, backup), data).run(Progress.NONE))
                .hasMessageContaining("Select another backup")
                .hasMessageEndingWith("nothing was changed");
    }

    @Test
    void aDamagedManifestIsNeitherSkippedNorDeprivedOfItsContent() throws IOException {
        backUp();
        growTo(7);
        Path log = stored(backUp().manifest(), ".log");
        flipAByte(backups.root().resolve("2.manifest"));
        assertThatThrownBy(() -> backups.newest(Optional.empty())).hasMessageEndingWith("its checksum does not match");

        growTo(8);
        assertThat(backUp().warning()).get().asString().contains("2.manifest cannot be read");
        assertThat(log).exists();

        backups.delete(2);
        assertThat(log).doesNotExist();
    }

    @Test
    void aManifestCannotNameAFileOutsideTheDirectory() throws IOException {
        String body = "grapevine-backup 1\ndirectory ledgers/../../outside\n";
        Files.createDirectories(backups.root());
        Files.writeString(
                backups.root().resolve("1.manifest"),
                body + "checksum " + Hex.of(Sha256.of(ByteString.copyFromUtf8(body))) + "\n");

        assertThatThrownBy(() -> backups.read(1)).hasMessageContaining("is not a path inside a peer's directory");
    }

    @Test
    void aRestoredVoterKeepsItsTokensButCountsAsANewDisk() throws IOException {
        VoterRecord list =
                VoterRecord.newBuilder().addVoters("peer0").setFloor(7).build();
        LeaseVotes votes = LeaseVotes.newBuilder()
                .addRecords(list.toBuilder().addDisks(1).setIntroduced(true).setRecovered(true))
                .setChecksum(1)
                .setGeneration(2)
                .build();
        Files.write(data.resolve("lease-votes"), votes.toByteArray());
        Path target = root.resolve("restored");

        new Restore(backups, backUp().manifest()).into(target, Progress.NONE);

        assertThat(LeaseVotes.parseFrom(Files.readAllBytes(target.resolve("lease-votes"))))
                .isEqualTo(LeaseVotes.newBuilder().addRecords(list).build());
    }

    @Test
    void aRestoreNeedsAnEmptyDirectoryOrOneWhoseRestoreWasInterrupted() throws IOException {
        Path target = Files.createDirectories(root.resolve("volume"));
        backups = new BackupDirectory(target.resolve("backups"));
        Restore restore = new Restore(backups, backUp().manifest());
        assertThatThrownBy(() -> restore.into(data, Progress.NONE)).hasMessageContaining("is not empty");

        assertThatThrownBy(() -> restore.into(target, cancellingAt(5))).isInstanceOf(CancellationException.class);
        assertThat(target.resolve("format")).hasContent("restoring");
        Files.writeString(target.resolve("lease-votes"), "from another backup");
        restore.into(target, Progress.NONE);
        assertThat(target.resolve("lease-votes")).doesNotExist();

        assertThatThrownBy(() -> restore.into(target, Progress.NONE)).hasMessageContaining("is not empty");
        switchTo(target);
        assertThat(ledger.height()).isEqualTo(6);
    }

    private Path stored(Manifest backup, String suffix) {
        return backup.parts().stream()
                .filter(part -> part.path().endsWith(suffix) && part.size() > 0)
                .map(part -> backups.content().file(part.hash()))
                .findFirst()
                .orElseThrow();
    }

    private static void flipAByte(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
