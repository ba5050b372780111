package dev.grapevine.peer;

import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer takes its channels, packages and first blocks from its configuration. */
@Tag("system")
@Tag("full")
class PeerSetupTest {
    private static final ChannelId NEXT = new ChannelId("next");

    @TempDir
    Path directory;

    private TestNetwork network;
    private Path blocks;

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(directory);
        blocks = Files.createDirectory(directory.resolve("channels"));
        Files.write(blocks.resolve("first.block"), network.genesis.toByteArray());
        Files.writeString(blocks.resolve("._first.block"), "a resource fork");
        IntStream.range(1, 6).forEach(number -> network.submit("transaction " + number));
    }

    @AfterEach
    void stop() throws InterruptedException {
        network.close();
    }

    private PeerOptions options(int peer) throws IOException {
        return network.options(peer, TestNetwork.freeAddress()).with("peer.setup.channels", blocks);
    }

    private static GossipPeer ready(GossipPeer peer) {
        Await.until("the peer is ready", () -> peer.readiness().join().isEmpty());
        return peer;
    }

    private static String obstacles(GossipPeer peer) {
        return peer.readiness().join().toString();
    }

    private static Path backUpAndStop(GossipPeer peer) {
        try (peer) {
            return Path.of(peer.admin().backup().join().getDirectory());
        }
    }

    private void replaceGenesis(ChannelId channel) throws IOException {
        Files.write(
                blocks.resolve("first.block"),
                network.genesis(channel, List.of(network.org1.asPeers(), network.org2.asPeers()))
                        .toByteArray());
    }

    @Test
    @Provokes("setting_up")
    void isReadyOnlyWithAllBlocksAndThenAlsoWithoutAnOrderer() throws IOException {
        try (GossipPeer cutOff = network.start(network.withOrdererAt(options(0), TestNetwork.freeAddress()))) {
            Await.eventually(() -> assertThat(obstacles(cutOff))
                    .contains("has no source of blocks yet")
                    .doesNotContain("is starting"));
            assertRaised("setting_up", cutOff.findings().join());
        }
        try (GossipPeer peer = ready(network.start(options(0)))) {
            assertThat(peer.height(CHANNEL).join()).contains(6L);
        }
        network.stopOrderer();
        assertThat(ready(network.start(options(0))).channels()).containsExactly(CHANNEL);
    }

    @Test
    void aRestartDoesNotEndTheFirstCatchUp() throws IOException {
        PeerOptions options = options(1).with("peer.setup.backup", backUpAndStop(ready(network.start(options(0)))));
        network.stopOrderer();
        network.start(options).close();

        GossipPeer restarted = network.start(options);

        Await.eventually(() -> assertThat(obstacles(restarted)).contains("has no source of blocks yet, at height 6"));
    }

    @Test
    @Provokes("setup_failed")
    void namesAWrongFileAndRecoversWhenItIsCorrected() throws IOException {
        Files.writeString(
                blocks.resolve("first.block"), Base64.getEncoder().encodeToString(network.genesis.toByteArray()));
        try (GossipPeer peer = network.start(options(0))) {
            Await.eventually(() -> assertThat(obstacles(peer)).contains("first.block is not a genesis block"));
            assertRaised("setup_failed", peer.findings().join());
            Files.write(blocks.resolve("first.block"), network.genesis.toByteArray());
            assertThat(ready(peer).height(CHANNEL).join()).contains(6L);
        }
        replaceGenesis(CHANNEL);
        GossipPeer restarted = network.start(options(0));
        assertRaised("setup_failed", ready(restarted).findings().join(), "with another genesis block");
    }

    @Test
    @Provokes("install_failed")
    void installsTheGoodPackagesAndNamesTheOthers() throws IOException {
        Path packages = Files.createDirectory(directory.resolve("packages"));
        Files.writeString(packages.resolve("a.tgz"), "no archive");
        Files.write(
                packages.resolve("b.tar.gz"),
                PackageFile.pack(Map.of(
                                "metadata.json",
                                ByteString.copyFromUtf8("{\"type\": \"ccaas\", \"label\": \"basic\"}"),
                                "code.tar.gz",
                                PackageFile.pack(Map.of(
                                        "connection.json",
                                        ByteString.copyFromUtf8("{\"address\": \"127.0.0.1:9999\"}")))))
                        .toByteArray());
        PeerOptions options = network.options(0, TestNetwork.freeAddress()).with("peer.setup.chaincodes", packages);

        for (int start = 0; start < 2; start++) {
            try (GossipPeer peer = ready(network.start(options))) {
                assertThat(peer.findings().join())
                        .filteredOn(finding -> finding.name().equals("install_failed"))
                        .singleElement()
                        .asString()
                        .contains("a.tgz");
                assertRaised("install_failed", peer.findings().join());
                assertThat(options.nodeOptions().storage().resolve("lifecycle/chaincodes"))
                        .isDirectoryContaining("glob:**/basic.*.tar.gz");
            }
        }
    }

    @Test
    void startsFromAnotherPeersPrunedBackupWithoutItsSeries() throws IOException {
        GossipPeer first = ready(network.start(options(0)));
        first.admin().prune(CHANNEL, 2).join();
        assertThatThrownBy(first.block(CHANNEL, 1)::join).hasMessageContaining("starts at a later block");
        PeerOptions options = options(1).with("peer.setup.backup", backUpAndStop(first));
        network.submit("after the backup");

        try (GossipPeer peer = ready(network.start(options))) {
            assertThat(peer.height(CHANNEL).join()).contains(7L);
            assertThatThrownBy(peer.block(CHANNEL, 1)::join).hasMessageContaining("starts at a later block");
            assertThat(options.nodeOptions().storage().resolve("backup-id")).doesNotExist();
        }
        network.stopOrderer();
        assertThat(network.start(options).height(CHANNEL).join()).contains(7L);
    }

    @Test
    void continuesItsOwnBackupsAfterALostVolume() throws IOException {
        Path backups = directory.resolve("backups");
        PeerOptions options = options(0).with("ledger.backups.rootDir", backups).with("peer.setup.backup", backups);
        assertThat(backUpAndStop(ready(network.start(options)))).isEqualTo(backups);
        PrivateFiles.deleteTree(options.nodeOptions().storage());
        network.stopOrderer();

        GossipPeer peer = network.start(options);

        assertThat(peer.height(CHANNEL).join()).contains(6L);
        assertThat(peer.admin().backup().join().getNumber()).isEqualTo(2);
    }

    @Test
    void prefersItsOwnScheduledBackupToAnotherPeers() throws IOException {
        Path backups = directory.resolve("backups");
        PeerOptions options = options(1)
                .with("ledger.backups.rootDir", backups)
                .with("ledger.backups.keep", 0)
                .with("peer.setup.backup", backUpAndStop(ready(network.start(options(0)))));
        GossipPeer scheduled = network.start(options.with("ledger.backups.interval", "200ms"));
        Await.until("the peer has made two backups", () -> Files.exists(backups.resolve("2.manifest")));
        scheduled.close();
        PrivateFiles.deleteTree(options.nodeOptions().storage());

        assertThat(network.start(options).admin().backup().join().getNumber()).isGreaterThan(2);
    }

    @Test
    @Provokes("backup_failing")
    void aFailingScheduledBackupIsAFindingUntilOneSucceeds() throws IOException {
        Path backups = Files.writeString(directory.resolve("backups"), "not a directory");
        GossipPeer peer =
                network.start(options(0).with("ledger.backups.rootDir", backups).with("ledger.backups.interval", "1s"));
        Await.eventually(() -> assertRaised("backup_failing", peer.findings().join(), backups.toString()));

        Files.delete(backups);

        Await.until(
                "the finding has ended",
                () -> peer.findings().join().stream()
                        .noneMatch(finding -> finding.name().equals("backup_failing")));
        assertThat(backups).isDirectoryContaining("glob:**.manifest");
    }

    @Test
    void refusesABackupOfAnotherOrganisationOrChannelAndKeepsNothingOfIt() throws IOException {
        Path backups = backUpAndStop(ready(network.start(options(0))));
        PeerOptions foreign = network.options(
                        network.org2, network.org2.material().nodes().get(0), TestNetwork.freeAddress())
                .with("peer.setup.channels", blocks)
                .with("peer.setup.backup", backups);
        PeerOptions sibling = options(1).with("peer.setup.backup", backups);

        assertThatThrownBy(() -> network.start(foreign))
                .hasMessageContaining("belongs to Org1MSP, and this peer to Org2MSP");
        replaceGenesis(CHANNEL);
        assertThatThrownBy(() -> network.start(sibling)).hasMessageContaining("its genesis block differs");

        assertThat(network.start(network.options(1, TestNetwork.freeAddress())).channels())
                .isEmpty();
        replaceGenesis(NEXT);
        assertThat(network.start(options(2).with("peer.setup.backup", backups)).channels())
                .containsExactly(NEXT);
    }

    /** The orderer does not serve this channel. */
    private Block next() {
        return network.genesis(NEXT, List.of(network.org1.asPeers()));
    }

    private PeerOptions beside(int peer, String first) throws IOException {
        return network.options(peer, peer == 0 ? first : TestNetwork.freeAddress(), first)
                .with("peer.setup.channels", blocks);
    }

    @Test
    void neitherAWaitingChannelNorAStrayFileHoldsBackAPeerThatHasServed() throws IOException {
        // Like an earlier release, a peer without the setup leaves no marks.
        network.startMembers(1).get(0).close();
        network.stopOrderer();
        Files.write(blocks.resolve("next.block"), next().toByteArray());
        Files.writeString(blocks.resolve("config.block"), "stray");

        GossipPeer peer = network.start(options(0));

        assertThat(peer.channels()).containsExactly(CHANNEL, NEXT);
        assertThat(peer.findings().join())
                .filteredOn(finding -> finding.name().startsWith("set"))
                .hasSize(2)
                .noneMatch(HealthFinding::unready);
        ready(peer);
    }

    @Test
    void newPeersServeOneChannelWhileAnotherWaitsForItsOrderers() throws IOException {
        Files.write(blocks.resolve("next.block"), next().toByteArray());
        String first = TestNetwork.freeAddress();

        for (GossipPeer peer : List.of(network.start(beside(0, first)), network.start(beside(1, first)))) {
            assertThat(ready(peer).height(CHANNEL).join()).contains(6L);
            assertThat(peer.findings().join().toString()).contains("has no source of blocks yet, at height 1");
        }
    }

    @Test
    void restoredPeersWaitForOneThatHasCaughtUp() throws IOException {
        GossipPeer served = ready(network.start(options(2)));
        Path backups = Path.of(served.admin().backup().join().getDirectory());
        network.submit("after the backup");
        Await.eventually(() -> assertThat(served.height(CHANNEL).join()).contains(7L));
        served.close();
        network.stopOrderer();
        String first = TestNetwork.freeAddress();
        StoppedPeer.restore(backups, 1, options(0).nodeOptions().storage(), Progress.NONE);
        List<GossipPeer> restored = List.of(
                network.start(beside(0, first)), network.start(beside(1, first).with("peer.setup.backup", backups)));
        Await.until(
                "they have met",
                () -> restored.stream()
                        .allMatch(
                                peer -> peer.peers(CHANNEL).join().stream().anyMatch(other -> other.ledgerHeight() == 6)
                                        && !obstacles(peer).contains("is starting")));
        restored.forEach(peer -> assertThat(obstacles(peer)).contains("has no source of blocks yet, at height 6"));

        network.start(beside(2, first));

        restored.forEach(peer -> assertThat(ready(peer).height(CHANNEL).join()).contains(7L));
    }

    private static void exclude(GossipPeer peer) {
        peer.parts()
                .channels()
                .open()
                .lifecycles()
                .of(NEXT)
                .conditions()
                .derive(Condition.EXCLUDED, () -> Optional.of("pinned"));
    }

    @Test
    void aPeerGivesWayOnlyWhileASiblingServesMore() throws IOException {
        List<GossipPeer> peers = network.startMembers(2);
        Block next = next();
        peers.forEach(peer -> ready(peer).join(next).join().value());

        exclude(peers.get(0));
        Await.eventually(() -> assertThat(obstacles(peers.get(0))).contains("excludes this peer"));
        Await.until("the second is the last", () -> peers.get(1).isLastReady().join());

        exclude(peers.get(1));
        peers.forEach(PeerSetupTest::ready);
        Await.until("the second may restart", () -> !peers.get(1).isLastReady().join());

        peers.get(0).close();
        Await.until(
                "the second is the last again", () -> peers.get(1).isLastReady().join());
    }

    private List<ChannelId> channelsAfterStart(PeerOptions options) {
        try (GossipPeer peer = network.start(options)) {
            return peer.channels();
        }
    }

    /** Returns the directory of the snapshots of peer 0, which is stopped. */
    private Path snapshots() throws IOException {
        try (GossipPeer peer = ready(network.start(options(0)))) {
            peer.admin().snapshot(CHANNEL).join();
        }
        return options(0).loaded().snapshots();
    }

    @Test
    void onlyANewSnapshotBringsBackAChannelThatWasLeftOnPurpose() throws IOException {
        PeerOptions withSnapshot = options(1).with("peer.setup.snapshots", snapshots());
        try (GossipPeer peer = network.start(options(1))) {
            peer.leave(CHANNEL).join().value();
        }
        assertThat(channelsAfterStart(options(1))).isEmpty();
        StoppedPeer.change(options(1), stopped -> stopped.unjoin(CHANNEL.name()));
        assertThat(channelsAfterStart(options(1))).isEmpty();

        try (GossipPeer peer = ready(network.start(withSnapshot))) {
            assertThat(peer.height(CHANNEL).join()).contains(6L);
            assertThatThrownBy(peer.block(CHANNEL, 1)::join).hasMessageContaining("starts at a later block");
        }

        StoppedPeer.change(options(1), stopped -> stopped.unjoin(CHANNEL.name()));
        assertThat(channelsAfterStart(withSnapshot)).isEmpty();
    }

    @Test
    void aDamagedSnapshotIsNoReasonToBeginAtBlockZero() throws IOException {
        Path snapshot = snapshots().resolve("completed/mychannel/5");
        for (String file : List.of("public_state.data", "_snapshot_signable_metadata.json")) {
            Files.writeString(snapshot.resolve(file), "damage");
            try (GossipPeer peer = network.start(options(1).with("peer.setup.snapshots", snapshot))) {
                assertThat(peer.channels()).isEmpty();
                assertThat(obstacles(peer)).contains(file);
            }
        }
    }

    @Test
    void takesABackupThatBeganWithASnapshotWithOrWithoutAListOfChannels() throws IOException {
        Path backups = backUpAndStop(network.start(options(1).with("peer.setup.snapshots", snapshots())));
        network.stopOrderer();

        for (PeerOptions options : List.of(options(2), network.options(3, TestNetwork.freeAddress()))) {
            GossipPeer peer = network.start(options.with("peer.setup.backup", backups));
            Await.eventually(() -> assertThat(obstacles(peer)).contains("has no source of blocks yet, at height 6"));
        }
    }

    @Test
    void putsBackupsOfSingleChannelsTogether() throws IOException {
        Path backups = directory.resolve("backups");
        PeerOptions options = options(0).with("ledger.backups.rootDir", backups).with("peer.setup.backup", backups);
        try (GossipPeer peer = ready(network.start(options))) {
            peer.join(next()).join().value();
            peer.channels()
                    .forEach(channel -> peer.admin()
                            .backup(
                                    BackupRequest.newBuilder()
                                            .setChannel(channel.name())
                                            .build(),
                                    Progress.NONE)
                            .join());
        }
        PrivateFiles.deleteTree(options.nodeOptions().storage());
        network.stopOrderer();

        GossipPeer peer = network.start(options);

        assertThat(peer.channels()).containsExactly(CHANNEL, NEXT);
        assertThat(peer.height(CHANNEL).join()).contains(6L);
    }

    @Test
    void fallsBackToAnOlderBackupAndLeavesNothingIfAllAreDamaged() throws IOException {
        GossipPeer first = ready(network.start(options(0)));
        first.admin().backup().join();
        network.submit("between the backups");
        Await.eventually(() -> assertThat(first.height(CHANNEL).join()).contains(7L));
        Path backups = backUpAndStop(first);
        network.stopOrderer();
        String older = Files.readString(backups.resolve("1.manifest"));
        for (var part : new BackupDirectory(backups).read(2).parts()) {
            if (!older.contains(part.hash())) {
                Files.writeString(backups.resolve("files").resolve(part.hash()), "damage");
            }
        }
        assertThat(network.start(options(1).with("peer.setup.backup", backups))
                        .height(CHANNEL)
                        .join())
                .contains(6L);

        Files.writeString(backups.resolve("1.manifest"), "damage");
        assertThatThrownBy(() -> network.start(options(2).with("peer.setup.backup", backups)))
                .hasMessageContaining("no other backup is intact");
        assertThat(network.start(options(2)).height(CHANNEL).join()).contains(1L);
    }

    @Test
    void discardsOnlyItsOwnUnfinishedRestore() throws IOException {
        Path data = options(0).nodeOptions().storage();
        Path half = Files.createDirectories(data.resolve("ledgers/half/chain"));
        Files.writeString(data.resolve("format"), "restoring\n");
        Files.writeString(data.resolve("restored"), "OPERATOR");
        assertThatThrownBy(() -> network.start(options(0))).hasMessageContaining("unfinished restore");

        Files.writeString(data.resolve("restored"), "SETUP");

        assertThat(channelsAfterStart(options(0))).containsExactly(CHANNEL);
        assertThat(half).doesNotExist();
    }

    /** The finding lasts about a second, which a busy machine can miss, so the restart is repeated. */
    @Test
    @Provokes("starting")
    void aRestartedPeerFirstLooksForItsMembers() throws IOException {
        ready(network.start(options(0))).close();

        Await.eventually(() -> {
            try (GossipPeer restarted = network.start(options(0))) {
                assertRaised("starting", restarted.findings().join(), "the members of its channels");
            }
        });
    }

    @Test
    void aBackupPathThatIsNoDirectoryIsNoReasonToBeginAtBlockZero() throws IOException {
        Path archive = Files.createFile(directory.resolve("backups.tar"));

        assertThatThrownBy(() -> network.start(options(0).with("peer.setup.backup", archive)))
                .hasMessageContaining("there is no directory " + archive);
    }
}
