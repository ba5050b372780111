package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.ledger.ChainSnapshot;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.shadow.Adoption;
import dev.grapevine.migration.shadow.Shadow;
import dev.grapevine.migration.shadow.ShadowDirectory;
import dev.grapevine.migration.shadow.ShadowQuestions;
import dev.grapevine.migration.shadow.ShadowReport;
import dev.grapevine.migration.shadow.ShadowSettings;
import dev.grapevine.migration.shadow.ShadowSource;
import dev.grapevine.migration.takeover.GoBlockFile;
import dev.grapevine.migration.takeover.GoLedgerList;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.shadow.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer that takes over a Go peer's directory adopts the ledgers of its shadow. */
@Tag("system")
@Tag("full")
class AdoptionTest {
    private static final ChannelId LAB = new ChannelId("lab");
    private static final MspId ORG1 = new MspId("Org1MSP");

    @TempDir
    private Path root;

    @AutoClose
    private final NodeResources resources = NodeResources.create(1, 2);

    private List<ChannelId> followed = List.of(LAB);

    @BeforeEach
    void unpack() {
        RecordedNetwork.unpack("go-peer/crypto.zip", root);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", data());
    }

    private Path data() {
        return root.resolve("data");
    }

    private Path blockFile() {
        return data().resolve("ledgersData/chains/chains/lab/blockfile_000000");
    }

    private Shadow open(Path directory, boolean once) throws IOException {
        return Shadow.open(
                directory,
                ShadowSource.ofDirectory(new GoPeerChains(data()), followed),
                new ShadowSettings(
                        Optional.of(StateDatabase.LEVELDB),
                        Optional.of(ORG1),
                        List.of(),
                        0,
                        Optional.of(0L),
                        once,
                        FabricReleases.NONE));
    }

    private Path shadowOnce(Path directory) throws IOException {
        try (Shadow shadow = open(directory, true)) {
            shadow.run(Progress.NONE, report -> {});
        }
        return directory;
    }

    private PeerOptions options(Path shadow) throws IOException {
        Path msp = root.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        return PeerOptions.embedded(msp, ORG1, TestNetwork.freeAddress(), data())
                .withoutTls()
                .with("ledger.takeover.shadowDir", shadow.toString());
    }

    private GossipPeer start(PeerOptions options) throws IOException {
        GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE);
        peer.start().join();
        return peer;
    }

    /** The ledger is the shadow's, has the remaining blocks, and has the Go peer's chaincode approvals, which are private data. */
    private void assertAdopted(GossipPeer peer) {
        RocksLedger ledger =
                peer.parts().channels().open().find(LAB).orElseThrow().ledger();
        Space approvals =
                new Space(ByteString.copyFromUtf8("_lifecycle"), ByteString.copyFromUtf8("_implicit_org_Org1MSP"));
        ChannelPrivateData privateData = ledger.privateData().orElseThrow();
        eventually(() -> {
            assertThat(ledger.validatedHeight()).isEqualTo(31);
            assertThat(privateData.value(approvals, DefinitionKeys.packageId("prog#1")))
                    .isPresent();
            assertThat(privateData.missingCounts()).isEmpty();
        });
        assertThat(RecordedNetwork.bytes(blockFile())
                        .endsWith(ledger.state().savepoint().commitHash()))
                .isTrue();
        assertThat(peer.channels()).containsExactly(LAB, new ChannelId("other"));
    }

    @Test
    void aRunningShadowAnswersQuestionsAndStopsForThePeer() throws Exception {
        Path directory = root.resolve("shadow");
        byte[] whole = Files.readAllBytes(blockFile());
        Files.write(blockFile(), Arrays.copyOf(whole, whole.length / 2));
        CompletableFuture<ShadowReport> atTip = new CompletableFuture<>();
        FutureTask<ShadowReport> following = new FutureTask<>(() -> {
            try (Shadow shadow = open(directory, false)) {
                return shadow.run(Progress.NONE, atTip::complete);
            }
        });
        new Thread(following).start();
        assertThat(atTip.get(1, TimeUnit.MINUTES).channels().get(0).height()).isBetween(2L, 29L);
        Files.write(blockFile(), Arrays.copyOfRange(whole, whole.length / 2, whole.length), StandardOpenOption.APPEND);
        Question last =
                Question.newBuilder().setChannel("lab").setExplain("30:0").build();
        eventually(
                () -> assertThatCode(() -> ShadowQuestions.ask(directory, last)).doesNotThrowAnyException());

        try (GossipPeer peer = start(options(directory))) {
            assertThat(following
                            .get(1, TimeUnit.MINUTES)
                            .channels()
                            .get(0)
                            .tally()
                            .getComparedBlocks())
                    .isEqualTo(30);
            assertThat(directory.resolve("ledgers")).doesNotExist();
            assertAdopted(peer);
        }

        assertThatThrownBy(() -> open(directory, true)).hasMessageContaining("has adopted the ledgers");
    }

    @Test
    void ledgersOnAnotherMountAreLinkedAndNeverSilentlyReplaced(@TempDir(factory = InMemory.class) Path volume)
            throws Exception {
        assumeFalse(Files.getFileStore(volume).equals(Files.getFileStore(root)), "needs a second file system");
        byte[] whole = Files.readAllBytes(blockFile());
        Files.write(blockFile(), Arrays.copyOf(whole, whole.length / 2));
        Path directory = shadowOnce(volume.resolve("shadow"));
        Files.write(blockFile(), whole);

        try (GossipPeer peer = start(options(directory))) {
            assertThat(data().resolve("ledgers")).isSymbolicLink();
            assertAdopted(peer);
            peer.admin()
                    .backup(BackupRequest.getDefaultInstance(), Progress.NONE)
                    .join();
        }
        StoppedPeer.restore(data().resolve("backups"), 1, root.resolve("restored"), Progress.NONE);
        assertThat(root.resolve("restored/ledgers/lab/chain")).isNotEmptyDirectory();

        Files.move(directory, volume.resolve("unmounted"));
        assertThatThrownBy(() -> start(options(directory))).hasMessageContaining("mount the volume");
        assertThatThrownBy(() -> StoppedPeer.change(options(directory), peer -> peer.pause("lab")))
                .hasMessageContaining("mount the volume");

        Files.move(volume.resolve("unmounted"), directory);
        try (GossipPeer peer = start(options(directory))) {
            assertAdopted(peer);
        }
    }

    @Test
    void whatOfflineCommandsDecidedBeforeTheFirstStartAppliesToTheAdoptedLedgers() throws Exception {
        PeerOptions options = options(shadowOnce(root.resolve("shadow")));
        StoppedPeer.change(options, peer -> {
            peer.resume("lab");
            peer.pause("other");
        });

        try (GossipPeer peer = start(options)) {
            assertThat(root.resolve("shadow/ledgers")).doesNotExist();
            assertThat(peer.channels()).containsExactly(LAB);
        }
    }

    @Test
    void aChannelThatWasUnjoinedBeforeTheFirstStartIsNotAdopted() throws Exception {
        PeerOptions options = options(shadowOnce(root.resolve("shadow")));
        StoppedPeer.change(options, peer -> peer.unjoin("lab"));

        try (GossipPeer peer = start(options)) {
            assertThat(root.resolve("shadow/ledgers")).doesNotExist();
            assertThat(peer.channels()).containsExactly(new ChannelId("other"));
        }
    }

    /** This is the last remedy for a fork. */
    @Test
    void anAdoptedChannelCanBeUnjoinedAndJoinedFromASnapshot() throws Exception {
        PeerOptions options = options(shadowOnce(root.resolve("shadow")));
        Path snapshot;
        try (GossipPeer peer = start(options)) {
            assertAdopted(peer);
            snapshot = Files.move(peer.admin().snapshot(LAB).join(), root.resolve("snapshot"));
        }
        StoppedPeer.change(options, peer -> {
            peer.unjoin("lab");
            peer.unjoin("other");
        });

        try (GossipPeer peer = start(options)) {
            assertThat(peer.join(snapshot).join().value()).isEqualTo(LAB);
            assertThat(peer.ledger(LAB).height()).isEqualTo(31);
        }
    }

    /** In containers, all peers have the same {@code peer.fileSystemPath}. */
    @Test
    void aSecondPeerWithTheSamePathDoesNotShareLinkedLedgers(@TempDir(factory = InMemory.class) Path volume)
            throws Exception {
        assumeFalse(Files.getFileStore(volume).equals(Files.getFileStore(root)), "needs a second file system");
        Path directory = shadowOnce(volume.resolve("shadow"));
        start(options(directory)).close();
        Files.move(data(), root.resolve("first"));
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", data());

        assertRefused(options(directory), "another peer has adopted them");

        assertThatThrownBy(() -> open(directory, true)).hasMessageContaining("has adopted the ledgers");
    }

    private List<Block> firstBlocks(int count) throws IOException {
        List<Block> first = new ArrayList<>();
        try (GoPeerBlocks blocks = new GoPeerChains(data()).blocks(LAB)) {
            while (first.size() < count) {
                first.add(blocks.read(first.size()).orElseThrow());
            }
        }
        return first;
    }

    private Shadow openWithSnapshot(Path directory) throws IOException {
        Path snapshot = new ChainSnapshot(firstBlocks(10)).writeIn(root, StateDatabase.LEVELDB);
        return Shadow.open(
                directory,
                ShadowSource.ofDirectory(new GoPeerChains(data()), List.of(LAB)),
                new ShadowSettings(
                        Optional.of(StateDatabase.LEVELDB),
                        Optional.of(ORG1),
                        List.of(snapshot),
                        0,
                        Optional.of(0L),
                        true,
                        FabricReleases.NONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"checking the snapshot", "loading the snapshot"})
    void aShadowStopsWithinASnapshotAndLeavesNoLedger(String step) throws Exception {
        Path directory = root.resolve("shadow");
        try (Shadow shadow = openWithSnapshot(directory)) {
            ShadowReport last = shadow.run(
                    status -> {
                        if (status.contains(step)) {
                            shadow.stop();
                        }
                    },
                    report -> {});

            assertThat(last.channels().get(0).problem()).isEmpty();
        }

        assertThat(directory.resolve("ledgers")).isEmptyDirectory();
    }

    @Test
    void aShadowThatBeganWithASnapshotDoesNotReplaceAWholeChain() throws Exception {
        Path directory = root.resolve("shadow");
        try (Shadow shadow = openWithSnapshot(directory)) {
            shadow.run(Progress.NONE, report -> {});
        }

        assertTakenOverWithout(directory);
    }

    private void assertTakenOverWithout(Path shadow) throws IOException {
        try (GossipPeer peer = start(options(shadow))) {
            assertThat(peer.block(LAB, 0).join()).isPresent();
            assertThat(shadow.resolve("ledgers/lab")).isDirectory();
            assertThat(shadow.resolve("adopted")).doesNotExist();
        }
    }

    @Test
    void aShadowThatLacksKeyHistoryIsNotAdopted() throws Exception {
        Path directory = shadowOnce(root.resolve("shadow"));
        try (BlockStore store = BlockStore.open(LAB, directory.resolve("ledgers/lab/chain"))) {
            store.write((open, batch) -> batch.deleteRange(open.of(Table.HISTORY), new byte[0], new byte[] {-1}));
            store.sync();
        }

        assertTakenOverWithout(directory);
    }

    @Test
    void aGoPeerThatJoinedFromASnapshotKeepsItsBlocksBeforeItsNewestSnapshot() throws Exception {
        List<Block> blocks = firstBlocks(31);
        new ChainSnapshot(blocks.subList(0, 26)).writeIn(data(), StateDatabase.LEVELDB);
        Files.delete(blockFile());
        GoBlockFile file = new GoBlockFile(data(), "lab", blocks.get(1));
        for (Block block : blocks.subList(2, 31)) {
            file.write(block);
        }
        Path directory = shadowOnce(root.resolve("shadow"));

        try (GossipPeer peer = start(options(directory))) {
            assertThat(directory.resolve("ledgers")).doesNotExist();
            assertThat(peer.block(LAB, 1).join()).isPresent();
            assertThat(peer.ledger(LAB)
                            .history("_lifecycle", "namespaces/fields/prog/Sequence", 10)
                            .join())
                    .isNotEmpty();
            assertAdopted(peer);
        }
    }

    @Test
    void aShadowWhoseStateDiffersIsNotAdopted() throws Exception {
        ChainSnapshot snapshot = new ChainSnapshot(firstBlocks(20));
        snapshot.plantValue(row -> !row.space().isEmpty(), ByteString.copyFromUtf8("wrong"));
        snapshot.writeIn(data(), StateDatabase.LEVELDB);

        assertRefused(options(shadowOnce(root.resolve("shadow"))), "has found differences in channel lab");
    }

    /** Otherwise the report and the exit code would deny the differences that earlier runs have found. */
    @Test
    void aShadowThatStopsBeforeAChannelsTurnStillReportsItsEarlierRuns() throws Exception {
        byte[] whole = Files.readAllBytes(blockFile());
        whole[whole.length - 1]++;
        Files.write(blockFile(), whole);

        try (Shadow shadow = open(shadowOnce(root.resolve("shadow")), false)) {
            shadow.stop();

            assertThat(shadow.run(Progress.NONE, report -> {}).differentBlocks())
                    .isEqualTo(1);
        }
    }

    @Test
    void aShadowThatHasNotCaughtUpSaysThatThePeerCannotSwitchYet() throws Exception {
        followed = List.of();
        try (Shadow shadow = open(root.resolve("shadow"), false)) {
            ShadowReport early = shadow.run(status -> shadow.stop(), report -> {});

            assertThat(early.obstacles()).contains("the shadow has not caught up in channel other");
        }
    }

    @Test
    void aChannelThatTheGoPeerHasHalfRemovedIsNotAdopted() throws Exception {
        followed = List.of(LAB, new ChannelId("other"));
        Path directory = shadowOnce(root.resolve("shadow"));
        GoLedgerList.beginRemoval(data(), LAB);

        assertRefused(options(directory), "has no channel lab; if it has left that channel, delete");

        PrivateFiles.deleteTree(directory.resolve("ledgers/lab"));
        try (GossipPeer peer = start(options(directory))) {
            assertThat(peer.channels()).containsExactly(new ChannelId("other"));
        }
    }

    @Test
    void aPeerThatIsKilledWhileItWaitsForTheShadowDoesNotBlockIt() throws Exception {
        Path directory = shadowOnce(root.resolve("shadow"));
        FutureTask<Boolean> adoption = new FutureTask<>(() -> {
            new Adoption(new ShadowDirectory(directory), data(), StateDatabase.LEVELDB, ORG1).run();
            return true;
        });
        List<String> leftBehind;
        try (Shadow busy = open(directory, false)) {
            new Thread(adoption).start();
            eventually(() -> assertThat(adoptionFiles(directory)).isNotEmpty());
            leftBehind = adoptionFiles(directory);
        }
        adoption.get(1, TimeUnit.MINUTES);
        Path afterKill = root.resolve("after-kill");
        open(afterKill, true).close();
        for (String name : leftBehind) {
            Files.createFile(afterKill.resolve(name));
        }

        try (Shadow shadow = open(afterKill, true)) {
            assertThat(shadow.run(Progress.NONE, report -> {}).channels().get(0).height())
                    .isEqualTo(31);
        }
    }

    private static List<String> adoptionFiles(Path directory) {
        return List.of(directory.toFile().list((parent, name) -> name.matches("adopt[a-z-]+")));
    }

    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "shadow")
                    : Files.createTempDirectory("shadow");
        }
    }

    @Test
    void aShadowThatDoesNotFitFailsTheStartAndStaysUsable() throws Exception {
        Path directory = shadowOnce(root.resolve("shadow"));
        byte[] whole = Files.readAllBytes(blockFile());

        assertRefused(
                options(directory).with("ledger.state.stateDatabase", StateDatabase.COUCHDB),
                "has validated for LEVELDB");
        assertRefused(options(root.resolve("absent")), "is not the directory of a shadow");
        Files.write(blockFile(), Arrays.copyOf(whole, whole.length - 1));
        assertRefused(options(directory), "has block 30 of channel lab, which the Go peer lacks");
        whole[whole.length - 1]++;
        Files.write(blockFile(), whole);
        assertRefused(options(directory), "results for block 30 of channel lab are not this Go peer's");
        assertRefused(options(shadowOnce(root.resolve("second"))), "has found differences in channel lab");

        assertThat(directory.resolve("adopted")).doesNotExist();
        assertThat(directory.resolve("ledgers/lab")).isDirectory();

        // The Go peer has caught up.
        whole[whole.length - 1]--;
        Files.write(blockFile(), whole);
        try (GossipPeer peer = start(options(directory))) {
            assertThat(directory.resolve("ledgers")).doesNotExist();
            assertThat(peer.ledger(LAB).height()).isEqualTo(31);
        }
    }

    private void assertRefused(PeerOptions options, String reason) {
        assertThatThrownBy(() -> start(options))
                .hasMessageContaining(reason)
                .hasMessageContaining("unset ledger.takeover.shadowDir");
        assertThat(data().resolve("ledgers")).doesNotExist();
    }
}
