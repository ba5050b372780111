package dev.grapevine.cli.node;

import static dev.grapevine.cli.node.RecordedPeer.LAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.lock.LockFile;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.StoppedPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A peer meets files that it may not read, another user's directory, and new volumes. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
class FilePermissionsTest {
    private static final int USER = 12345;

    @AutoClose
    private final NodeResources resources = NodeResources.create(1, 2);

    private final RecordedPeer recorded;
    private final Path vault;
    private final boolean isRoot;

    FilePermissionsTest(@TempDir Path directory) throws IOException {
        recorded = RecordedPeer.unpack(directory);
        vault = directory.resolve("vault");
        isRoot = Files.getAttribute(directory, "unix:uid").equals(0);
    }

    private static List<Path> tree(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.toList();
        }
    }

    private static void succeed(String... command) {
        CommandRun run = CommandRun.of(command);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }

    @Test
    void aPeerThatRunsAsRootWarnsOnceAndChangesNoOwner() throws IOException {
        assumeTrue(isRoot, "only root can write another user's directory");
        for (Path path : tree(recorded.data())) {
            Files.setAttribute(path, "unix:uid", USER);
        }
        Logger logger = (Logger) LoggerFactory.getLogger(LockFile.class.getPackageName());
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        try {
            recorded.start(resources).close();
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }

        assertThat(lines.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("Running as root", "chown -R " + USER, recorded.data() + "/");
        assertThat(tree(recorded.data().resolve("ledgers")))
                .allSatisfy(
                        path -> assertThat(Files.getAttribute(path, "unix:uid")).isEqualTo(0));
        assertThat(Files.getAttribute(recorded.data(), "unix:uid")).isEqualTo(USER);
    }

    @Test
    @Tag("full")
    void aPeerStartsFromItsBackupOnAnEmptyVolumeForTheLedgers() throws IOException {
        recorded.start(resources).close();
        succeed("ledger", "backup", "--stopped", "--config=" + recorded.coreYaml());
        PrivateFiles.deleteTree(recorded.data());
        Path ofTheVolume = Files.createDirectories(recorded.data().resolve("ledgers/lost+found"));
        Files.writeString(
                recorded.coreYaml(),
                Files.readString(recorded.coreYaml()).replace("peer:\n", "peer:\n  setup: {backup: vault}\n"));

        try (GossipPeer peer = recorded.begin(resources)) {
            assertThat(peer.ledger(LAB).height()).isEqualTo(31);
        }
        assertThat(ofTheVolume).exists();
    }

    @Test
    void aManifestThatCannotBeOpenedIsNotSkippedAsDamaged() throws IOException {
        recorded.start(resources).close();
        Path manifest = Files.createDirectory(vault).resolve("1.manifest");
        Files.createSymbolicLink(manifest, Path.of("unmounted"));

        CommandRun backup = CommandRun.of("ledger", "backup", "--stopped", "--config=" + recorded.coreYaml());

        assertThat(backup.exitCode()).isOne();
        assertThat(backup.err()).contains(manifest.toString());
    }

    @Test
    @Tag("full")
    void everyUnreadableFileIsNamedAndNothingIsLost() throws Exception {
        recorded.start(resources).close();
        StoppedPeer.change(recorded.configuration(), peer -> peer.pause("other"));
        recorded.start(resources).close();

        // Without its capabilities, root is bound by permissions too.
        ChildJvm.Result run = ChildJvm.of(LockedOut.class)
                .logging()
                .under(isRoot ? List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all") : List.of())
                .run(recorded.directory().toString());

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    /** Starts a peer once for each file or directory, which has no permissions meanwhile. */
    static final class LockedOut {
        private LockedOut() {}

        public static void main(String[] arguments) throws IOException {
            RecordedPeer recorded = new RecordedPeer(Path.of(arguments[0]));
            Files.createDirectories(
                    recorded.configuration().node().mspConfigPath().resolve("crls"));
            Files.createDirectories(recorded.data().resolve("ledgers/lab/snapshots/99"));
            Files.write(recorded.data().resolve("ledgers/lab/disagreements"), new byte[0]);
            SoftAssertions softly = new SoftAssertions();
            try (NodeResources resources = NodeResources.create(1, 2)) {
                for (String pattern : List.of(
                        "data",
                        "format",
                        "incarnation",
                        "ledgers/.paused",
                        "ledgers/lab",
                        "lab/chain",
                        "lab/height",
                        "lab/disagreements",
                        "lab/snapshots",
                        "lab/snapshots/99",
                        "lab/chain/CURRENT",
                        "lab/chain/LOCK",
                        "lab/chain/MANIFEST.*",
                        "lab/chain/.*sst",
                        "lab/chain/.*log",
                        "ledgersData",
                        "lifecycle",
                        "msp/crls",
                        "peer0.org1.lab/msp/config.yaml")) {
                    Path path = tree(recorded.directory()).stream()
                            .filter(found -> found.toString().matches(".*/" + pattern))
                            .findFirst()
                            .orElseThrow();
                    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
                    Files.setPosixFilePermissions(path, Set.of());
                    softly.assertThat(complaint(recorded, resources))
                            .contains(path.getFileName() + " belongs to ", "chown")
                            .doesNotContain("ledger repair");
                    Files.setPosixFilePermissions(path, permissions);
                }
                softly.assertAll();
                try (GossipPeer peer = recorded.start(resources)) {
                    assertThat(peer.channels()).containsExactly(LAB);
                    assertThat(peer.ledger(LAB).height()).isEqualTo(31);
                }
            }
        }

        private static String complaint(RecordedPeer recorded, NodeResources resources) {
            try (GossipPeer peer = recorded.begin(resources)) {
                return peer.admin().status(LAB).join().getConditionsList().toString();
            } catch (IOException | RuntimeException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }
}
