package dev.grapevine.cli.node;

import static dev.grapevine.cli.node.UsersPeer.USER;
import static dev.grapevine.cli.node.UsersPeer.give;
import static dev.grapevine.cli.node.UsersPeer.owner;
import static dev.grapevine.cli.node.UsersPeer.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.GossipPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An offline command that root runs becomes the peer's user, and works as it would for that user. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
class RootCommandsTest {
    private static final String BACKUPS = "CORE_LEDGER_BACKUPS_ROOTDIR";

    private static ReadableClassPath classPath;

    private final Path directory;
    private final UsersPeer peer;

    RootCommandsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.peer = UsersPeer.create(directory, classPath);
    }

    @BeforeAll
    static void install(@TempDir Path installation) throws IOException, InterruptedException {
        assumeTrue(UsersPeer.mayMount(), "only root with CAP_SYS_ADMIN can open a way through a closed directory");
        classPath = ReadableClassPath.copyInto(installation);
    }

    private static void assertOwned(Path top) throws IOException {
        assertThat(tree(top)).allSatisfy(path -> assertThat(owner(path)).isEqualTo(USER));
    }

    private static void assertSucceeded(ChildJvm.Result run) {
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    private ChildJvm.Result backUpTo(Path backups) throws IOException, InterruptedException {
        return peer.run(
                List.of(), Grapevine.class, Map.of(BACKUPS, backups.toString()), "ledger", "backup", "--stopped");
    }

    private static List<String> without(String capabilities) {
        return List.of("setpriv", "--bounding-set=" + capabilities, "--inh-caps=-all");
    }

    @Test
    @Tag("full")
    void everyCommandWorksAsTheUser() throws Exception {
        for (String command : UsersPeer.commands()) {
            ChildJvm.Result run = peer.run(command);

            assertThat(run.output()).as(command).contains("running as " + USER).doesNotContain("denied", "cannot");
            assertSucceeded(run);
        }
        for (String name : List.of("data", "vault", "shadow")) {
            assertOwned(directory.resolve(name));
        }
    }

    @Test
    void newTargetsGoToTheUser() throws Exception {
        Path backups = directory.resolve("disk/peer0");
        // Root's group admits no one else here.
        Files.setAttribute(directory.resolve("core.yaml"), "unix:mode", 0664);
        Path emptyDisk = Files.createDirectory(directory.resolve("empty"));

        assertSucceeded(backUpTo(backups));
        assertSucceeded(peer.run("ledger backup restore disk/peer0 --output=new/data"));
        assertSucceeded(peer.run("ledger backup restore disk/peer0 --output=empty"));

        for (Path target : List.of(backups, directory.resolve("new/data"), emptyDisk)) {
            assertOwned(target);
        }
        assertThat(directory.resolve("new/data/ledgers/lab")).isDirectory();
        assertThat(List.of(owner(directory.resolve("disk")), owner(directory.resolve("new"))))
                .containsOnly(0);
    }

    @Test
    @Tag("full")
    void aVerificationNeedsNoAccessToRootsTemporaryDirectory() throws Exception {
        // Each run first opens that directory to all.
        List<String> closing = List.of("sh", "-c", "chmod 700 tmp && exec \"$@\"", "sh");

        ChildJvm.Result run = peer.run(closing, Grapevine.class, Map.of(), "ledger", "backup", "verify", "vault");

        assertSucceeded(run);
        assertThat(run.output()).contains("so temporary files go to");
    }

    @Test
    @Tag("full")
    void aDirectoryThatOthersControlStaysAsItIs() throws Exception {
        Path ofGroup = Files.createDirectory(directory.resolve("group"));
        Files.setAttribute(ofGroup, "unix:gid", USER + 1);
        Files.setAttribute(ofGroup, "unix:mode", 02775);
        Path ofThirdUser = Files.createDirectory(directory.resolve("third"));
        give(ofThirdUser, USER + 1);
        Map<String, Object> before = Files.readAttributes(ofGroup, "unix:uid,gid,mode");

        assertThat(backUpTo(ofGroup).output()).contains("denied");
        assertThat(backUpTo(ofThirdUser.resolve("peer0")).output()).contains("denied");

        assertThat(Files.readAttributes(ofGroup, "unix:uid,gid,mode")).isEqualTo(before);
        assertThat(ofThirdUser).isEmptyDirectory();
    }

    /** A container runs as root in the directories that its operator has created for it. */
    @Test
    @Tag("full")
    void rootsPeerIsMaintainedInTheDirectoriesOfAUser() throws Exception {
        for (Path mounted : List.of(peer.data(), peer.vault())) {
            give(mounted, 0);
            Files.setAttribute(mounted, "unix:uid", USER);
        }

        for (String command : List.of(
                "ledger backup --stopped",
                "peer node pause -c lab",
                "ledger backup restore vault --output=data",
                "ledger backup delete vault -n 1")) {
            ChildJvm.Result run = peer.run(command);

            assertSucceeded(run);
            assertThat(run.output()).as(command).doesNotContain("running as");
        }
        assertThat(List.of(owner(peer.data()), owner(peer.vault()))).containsOnly(USER);
    }

    /** Since version 257, systemd stores a dynamic user's files under that ID. */
    @Test
    @Tag("full")
    void thePeersUserMayBeNobody() throws Exception {
        give(peer.data(), 65534);

        assertSucceeded(backUpTo(directory.resolve("first")));

        assertThat(owner(directory.resolve("first/1.manifest"))).isEqualTo(65534);
    }

    @Test
    @Tag("full")
    void theUserKeepsRootsGroupOnlyOnAVolumeThatNeedsIt() throws Exception {
        assertSucceeded(peer.run("peer node pause -c lab"));
        assertThat(Files.getAttribute(peer.data().resolve("ledgers/+paused/lab"), "unix:gid"))
                .isEqualTo(USER);

        Files.setAttribute(peer.data(), "unix:uid", 0);
        Files.setAttribute(peer.data(), "unix:mode", 0770);
        assertSucceeded(peer.run("peer node pause -c other"));
        assertThat(Files.getAttribute(peer.data().resolve("ledgers/+paused/other"), "unix:gid"))
                .isEqualTo(0);
    }

    @Test
    @Tag("full")
    void theUserGetsNoDirectoryThatIsInUseOrThatTheyHaveNamed() throws Exception {
        Path shared = Files.createDirectories(directory.resolve("shared/spool")).getParent();
        assertThat(backUpTo(shared).output()).contains("denied");
        assertThat(tree(shared))
                .hasSize(2)
                .allSatisfy(path -> assertThat(owner(path)).isZero());

        Path empty = Files.createDirectory(directory.resolve("empty"));
        Path link = Files.createSymbolicLink(peer.data().resolve("backups"), empty);
        give(link, USER);
        assertThat(backUpTo(link).exitCode()).isOne();
        assertThat(owner(empty)).isZero();

        give(directory.resolve("core.yaml"), USER);
        assertThat(backUpTo(directory.resolve("named")).exitCode()).isOne();
        assertThat(directory.resolve("named")).doesNotExist();
    }

    @Test
    @Tag("full")
    void aCommandThatCannotChangeItsUserTouchesNothing() throws Exception {
        List<Path> before = tree(peer.data());

        ChildJvm.Result run =
                peer.run(without("-setuid"), Grapevine.class, Map.of(), "peer", "node", "pause", "-c", "lab");

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains("root cannot become the user of", "setresuid failed");
        assertThat(tree(peer.data())).isEqualTo(before);
    }

    @Test
    @Tag("full")
    void aPeerWithoutCapabilitiesBacksUpAndRestoresOnTheOpenVolumesOfAnotherUser() throws Exception {
        for (String capabilities : List.of("-all", "-all,+chown")) {
            Path home = Files.createDirectory(directory.resolve("with" + capabilities));
            RecordedPeer recorded = RecordedPeer.unpack(home);
            for (Path volume : List.of(recorded.data(), Files.createDirectory(home.resolve("vault")))) {
                Files.setAttribute(volume, "unix:uid", USER);
                Files.setAttribute(volume, "unix:mode", 0777);
            }

            assertSucceeded(peer.run(without(capabilities), OpenVolumes.class, Map.of(), home.toString()));

            assertThat(tree(recorded.data().resolve("ledgers")))
                    .allSatisfy(path -> assertThat(owner(path)).isZero());
        }
    }

    /** Backs up a running and a stopped peer, restores it with the command, and then lets it start from the backup on an empty volume. */
    static final class OpenVolumes {
        private OpenVolumes() {}

        public static void main(String[] arguments) throws IOException {
            RecordedPeer recorded = new RecordedPeer(Path.of(arguments[0]));
            PeerUser.allowChange();
            String vault = recorded.directory().resolve("vault").toString();
            try (NodeResources resources = NodeResources.create(1, 2)) {
                try (GossipPeer running = recorded.start(resources)) {
                    assertThat(running.channels()).contains(RecordedPeer.LAB);
                    succeed(recorded.call("ledger", "backup"));
                }
                succeed(CommandRun.of("ledger", "backup", "--stopped", "--config=" + recorded.coreYaml()));
                succeed(CommandRun.of("ledger", "backup", "restore", vault, "--output=" + recorded.data()));
                assertWhole(recorded, resources);
                empty(recorded.data());
                succeed(CommandRun.of("ledger", "backup", "restore", vault, "--output=" + recorded.data()));
                empty(recorded.data());
                Files.writeString(
                        recorded.coreYaml(),
                        Files.readString(recorded.coreYaml()).replace("peer:\n", "peer:\n  setup: {backup: vault}\n"));
                assertWhole(recorded, resources);
            }
        }

        private static void empty(Path volume) throws IOException {
            for (Path entry : FileLookup.entries(volume)) {
                PrivateFiles.deleteTree(entry);
            }
        }

        private static void assertWhole(RecordedPeer recorded, NodeResources resources) throws IOException {
            try (GossipPeer restored = recorded.begin(resources)) {
                assertThat(restored.ledger(RecordedPeer.LAB).height()).isEqualTo(31);
            }
        }

        private static void succeed(CommandRun run) {
            assertThat(run.exitCode()).as(run.err()).isZero();
        }
    }
}
