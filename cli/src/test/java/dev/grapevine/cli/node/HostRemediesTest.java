package dev.grapevine.cli.node;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.cli.node.RecordedPeer.LAB;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Brings about the problems that a peer has with its disk, its user and its limits, and follows the remedies that it names. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
class HostRemediesTest {
    private static final int CHANNELS = 16;

    @AutoClose
    private final NodeResources resources = NodeResources.create(1, 2);

    private final RecordedPeer recorded;

    HostRemediesTest(@TempDir Path directory) throws IOException {
        recorded = RecordedPeer.unpack(directory);
    }

    private static boolean succeeds(List<String> wrapper, String... command) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(wrapper.stream(), Stream.of(command)).toList());
        try {
            return builder.redirectErrorStream(true)
                            .redirectOutput(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    private static void assertSucceeded(ChildJvm.Result run) {
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    @Test
    @Tag("full")
    void aPeerWhoseDiskIsFullIsStoppedAndBackedUp() throws Exception {
        // The shell's working directory remains the original one, which the new file system hides.
        List<String> onSmallDisk = List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "(cd \"$0\" && mount -t tmpfs -o size=64m tmpfs \"$0\" && cp -R . \"$0/\"; ) && exec \"$@\"",
                recorded.data().toString());
        assumeTrue(succeeds(onSmallDisk, "true"), "this user may not mount a file system");

        assertSucceeded(ChildJvm.of(FullDisk.class)
                .logging()
                .under(onSmallDisk)
                .run(recorded.directory().toString()));

        String backups = recorded.directory().resolve("vault").toString();
        assertThat(CommandRun.of("ledger", "backup", "verify", backups).out()).contains("lab: height 31,");
    }

    /** Runs a peer whose data directory is a small file system. */
    static final class FullDisk {
        private FullDisk() {}

        public static void main(String[] arguments) throws IOException {
            RecordedPeer recorded = new RecordedPeer(Path.of(arguments[0]));
            try (NodeResources resources = NodeResources.create(1, 2);
                    GossipPeer peer = recorded.start(resources)) {
                fill(recorded.data());
                assertThat(recorded.call("ledger", "backup").err())
                        .contains("No space left", "A backup with --stopped");
            }
            fill(recorded.data());

            CommandRun backup = CommandRun.of("ledger", "backup", "--stopped", "--config=" + recorded.coreYaml());

            assertThat(backup.exitCode()).as(backup.err()).isZero();
        }

        private static void fill(Path disk) throws IOException {
            assertThat(Files.getFileStore(disk).getTotalSpace()).isEqualTo(64L << 20);
            try (OutputStream file = Files.newOutputStream(
                    disk.resolve("filler"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                assertThatThrownBy(() -> file.write(new byte[65 << 20])).isInstanceOf(IOException.class);
            }
            assertThat(Files.getFileStore(disk).getUsableSpace()).isZero();
        }
    }

    @Test
    void aRunningPeerIsBackedUpWithoutTheOptionStopped() throws IOException {
        try (GossipPeer peer = recorded.start(resources)) {
            assertThat(CommandRun.of("ledger", "backup", "--stopped", "--config=" + recorded.coreYaml())
                            .err())
                    .contains("leave out --stopped");

            assertThat(recorded.call("ledger", "backup", "--json")
                            .json()
                            .at("/heights/lab")
                            .asLong())
                    .isEqualTo(31);
        }
    }

    /** The user may read every file, because the class path can be in root's home directory. */
    private static List<String> asUser(int id) {
        return List.of(
                "setpriv",
                "--reuid=" + id,
                "--regid=" + id,
                "--clear-groups",
                "--securebits=+no_setuid_fixup",
                "--inh-caps=+dac_read_search",
                "--ambient-caps=+dac_read_search");
    }

    private ChildJvm.Result handBackAs(int user) throws Exception {
        return ChildJvm.of(Grapevine.class)
                .logging()
                .under(asUser(user))
                .run("ledger", "hand-back", "--config=" + recorded.coreYaml());
    }

    private void giveTo(int user, Path directory) throws InterruptedException {
        assertThat(succeeds(List.of(), "chown", "-R", user + ":" + user, directory.toString()))
                .isTrue();
    }

    @Test
    @Tag("full")
    void theLedgersGetTheRightOwnerAndAHandBackRunsAsTheGoPeersUser() throws Exception {
        assumeTrue(succeeds(asUser(12345), "true"), "only root can act as another user");
        recorded.start(resources).close();
        endorsePrivateData();
        Path ledgers = recorded.data().resolve("ledgers");
        giveTo(12345, recorded.data());
        giveTo(12347, ledgers);
        assertThat(succeeds(
                        List.of(), "chmod", "-R", "a+rwX", recorded.directory().toString()))
                .isTrue();

        ChildJvm.Result refused = handBackAs(12346);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output()).contains("belongs to the user 12345", "run the command as that user");
        assertThat(handBackAs(12345).output())
                .contains("Other users may be able to read the ledgers")
                .containsPattern("lab: .* [1-9]\\d* uncommitted");

        giveTo(12345, ledgers);
        ChildJvm.Result repeated = handBackAs(12345);

        assertSucceeded(repeated);
        assertThat(repeated.output()).doesNotContain("Other users");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(ledgers)))
                .isEqualTo("rwx------");
    }

    private void endorsePrivateData() throws IOException {
        ValidationSettings settings = new ValidationSettings(
                StateDatabase.LEVELDB,
                SignatureProvider.fastest(),
                Runnable::run,
                new PrivateDataSettings(new MspId("Org1MSP"), 1000));
        KVRWSet writes = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey("key").setValue(copyFromUtf8("value")))
                .build();
        Space collection = new Space(copyFromUtf8("basic"), copyFromUtf8("prices"));
        try (EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
                LedgerDirectory ledgers = LedgerDirectory.open(recorded.data().resolve("ledgers"), Meters.NONE);
                RocksLedger ledger = ledgers.open(LAB, loop, settings)) {
            CompletableFuture<Boolean> kept = new CompletableFuture<>();
            ledger.privateData()
                    .orElseThrow()
                    .keepEndorsed(
                            new PrivateWriteSet(
                                    copyFromUtf8("new"), collection, writes.toByteString(), 31, Optional.empty()),
                            (verdict, failure) -> kept.complete(verdict != null && verdict.isAccepted()));
            assertThat(kept.join()).isTrue();
        }
    }

    @Test
    @Tag("full")
    void aLimitOfFileDescriptorsIsRaisedAsFarAsTheErrorSays() throws Exception {
        assumeTrue(succeeds(List.of("prlimit", "--nofile=1024"), "true"), "prlimit is missing");
        ChildJvm.Result refused = openChannelsWithin(320);
        Matcher remedy = Pattern.compile("raise its limit \\(ulimit -n.*\\) to (\\d+) for each channel, plus (\\d+)")
                .matcher(refused.output());
        assertThat(remedy.find()).as(refused.output()).isTrue();

        assertSucceeded(
                openChannelsWithin(CHANNELS * Integer.parseInt(remedy.group(1)) + Integer.parseInt(remedy.group(2))));
    }

    private ChildJvm.Result openChannelsWithin(int limit) throws Exception {
        Path directory = recorded.directory().resolve("limit" + limit);
        return ChildJvm.of(ManyChannels.class)
                .logging()
                .under(List.of("prlimit", "--nofile=" + limit))
                .run(directory.toString());
    }

    /** Keeps many databases open, and makes a backup, whose check opens one more. */
    static final class ManyChannels {
        private ManyChannels() {}

        public static void main(String[] arguments) throws IOException {
            Path data = Path.of(arguments[0], "data");
            try (LedgerDirectory ledgers = LedgerDirectory.open(data.resolve("ledgers"), Meters.NONE)) {
                for (int number = 0; number < CHANNELS; number++) {
                    ChannelId channel = new ChannelId("channel" + number);
                    ledgers.create(channel, RecordedChain.blocks().get(0).toByteString());
                    assertThat(ledgers.openStore(channel).height()).isOne();
                }
                new PeerBackup(
                                data,
                                ledgers,
                                new BackupDirectory(data.resolveSibling("backups")),
                                1,
                                (name, conditions) -> {})
                        .ofStopped(Optional.of(new ChannelId("channel0")), Progress.NONE);
            }
        }
    }

    @Test
    @Tag("full")
    void aProcessWhoseOtherFilesUseUpItsDescriptorsGetsAHigherLimit() throws Exception {
        assumeTrue(succeeds(List.of("prlimit", "--nofile=1024"), "true"), "prlimit is missing");
        String data = recorded.directory().resolve("crowded").toString();
        assertThat(ChildJvm.of(Crowded.class)
                        .logging()
                        .under(List.of("prlimit", "--nofile=400"))
                        .run(data)
                        .output())
                .contains("has run out of file descriptors: raise its limit");

        assertSucceeded(ChildJvm.of(Crowded.class)
                .logging()
                .under(List.of("prlimit", "--nofile=1024"))
                .run(data));
    }

    /** Opens a database while it holds up to 400 other files. It leaves the JVM two descriptors to load classes with. */
    static final class Crowded {
        private Crowded() {}

        public static void main(String[] arguments) throws IOException {
            Path database = Files.createDirectories(Path.of(arguments[0])).resolve("chain");
            BlockStore.open(LAB, database).close();
            Deque<FileChannel> files = new ArrayDeque<>();
            try {
                while (files.size() < 400) {
                    files.push(FileChannel.open(database.resolve("CURRENT")));
                }
            } catch (FileSystemException exhausted) {
                files.pop().close();
                files.pop().close();
            }
            BlockStore.open(LAB, database).close();
            files.pop().close();
        }
    }

    @Test
    @Tag("full")
    void aStoppedShadowIsAskedAsItsOwnUser() throws Exception {
        assumeTrue(succeeds(asUser(12345), "true"), "only root can act as another user");
        Path shadow = recorded.directory().resolve("shadow");
        CommandRun.of("shadow", "--once", "--dir=" + shadow, "--peer-dir=" + recorded.data(), "--msp-id=Org1MSP");
        giveTo(12345, shadow);
        String[] question = {"ledger", "explain", "--shadow=" + shadow, "-c", LAB.name(), "1:0"};
        assertThat(CommandRun.of(question).err()).contains("run this command as the user 12345");

        assertSucceeded(
                ChildJvm.of(Grapevine.class).logging().under(asUser(12345)).run(question));
    }

    /** The chaincode approvals are private data that only the Go peer has. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("full")
    void aFailedImportOfPrivateDataKeepsThePeerUnreadyUntilItIsMendedOrGivenUp(boolean isMended) throws IOException {
        Path goLedgers = recorded.data().resolve("ledgersData");
        // The import skips damaged data, but not a file that it cannot open.
        Path unreadable = Files.createSymbolicLink(goLedgers.resolve("pvtdataStore/999999.log"), Path.of("999999.log"));
        try (GossipPeer peer = recorded.begin(resources)) {
            eventually(() -> assertThat(peer.admin().status(LAB).join().getConditionsList())
                    .anySatisfy(condition -> {
                        assertThat(condition.getReason()).contains("the last attempt has failed", "999999.log");
                        assertThat(condition.getRemedy()).contains("fix the reported cause", "ledgersData away");
                        assertThat(condition.getRefusedOperationsList()).contains("ready");
                    }));
        }

        Files.move(isMended ? unreadable : goLedgers, recorded.directory().resolve("away"));

        try (GossipPeer peer = recorded.start(resources)) {
            assertThat(peer.admin()
                            .missingPrivateData(LAB, 1)
                            .join()
                            .getCollectionsList()
                            .isEmpty())
                    .isEqualTo(isMended);
        }
    }

    @Test
    @Tag("full")
    void ledgersThatAreSharedOnlyWithTheOwnGroupCauseNoWarning() throws Exception {
        assumeTrue(succeeds(asUser(12345), "true"), "only root can act as another user");
        recorded.start(resources).close();
        Path ledgers = recorded.data().resolve("ledgers");
        giveTo(12345, recorded.directory());
        Files.setAttribute(ledgers, "unix:uid", 12347);
        Files.setPosixFilePermissions(ledgers, PosixFilePermissions.fromString("rwxrwx---"));

        ChildJvm.Result result = handBackAs(12345);

        assertSucceeded(result);
        assertThat(result.output()).doesNotContain("Other users");
    }
}
