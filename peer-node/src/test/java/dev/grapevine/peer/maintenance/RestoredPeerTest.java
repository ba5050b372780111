package dev.grapevine.peer.maintenance;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.commit.RuleHistory;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.TestNetwork;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer has a backup of height 2, and has stopped at height 3. */
@Tag("system")
@Tag("full")
class RestoredPeerTest {
    @AutoClose
    private final TestNetwork network;

    private final PeerOptions online;
    private final PeerOptions offline;
    private final Path data;
    private final Path backups;

    RestoredPeerTest(@TempDir Path directory) throws IOException {
        network = new TestNetwork(directory);
        backups = directory.resolve("backups");
        online = network.options(0, TestNetwork.freeAddress()).with("ledger.backups.rootDir", backups);
        offline = network.withOrdererAt(online, TestNetwork.freeAddress());
        data = online.nodeOptions().storage();
        try (GossipPeer peer = network.start(online)) {
            peer.join(network.genesis).join().value();
            commit(peer, 2);
            peer.admin().backup().join();
            commit(peer, 3);
        }
    }

    private void commit(GossipPeer peer, long height) {
        network.submit("until " + height);
        eventually(() -> assertThat(peer.ledger(CHANNEL).reportedHeight()).isEqualTo(height));
    }

    private void restore() throws IOException {
        BackupDirectory directory = new BackupDirectory(backups);
        new InPlaceRestore(new Restore(directory, directory.read(1)), data).run(Progress.NONE);
    }

    private static CompletableFuture<?> read(GossipPeer peer) {
        return peer.ledger(CHANNEL).get("any", "key");
    }

    private void assertWaits(String finding, String cause) {
        try (GossipPeer peer = network.start(offline)) {
            assertThatThrownBy(read(peer)::join)
                    .cause()
                    .isInstanceOf(NoStateException.class)
                    .hasMessageStartingWith("channel mychannel " + cause);
            assertThat(peer.readiness().join()).anyMatch(check -> check.reason().startsWith(cause));
            assertThat(peer.findings().join())
                    .anyMatch(raised ->
                            raised.name().equals(finding) && raised.remedy().contains("__preResetHeight"));
        }
    }

    private void assertCatchesUp() {
        try (GossipPeer peer = network.start(online)) {
            eventually(() -> assertThat(
                            read(peer).handle((value, failure) -> failure).join())
                    .isNull());
            assertThat(peer.ledger(CHANNEL).height()).isEqualTo(3);
        }
        assertThat(LedgerFile.PRE_RESET_HEIGHT.in(data, CHANNEL)).doesNotExist();
    }

    @Test
    void aPeerWaitsForTheHeightOfTheReplacedLedgerEvenAfterASecondRestore() throws IOException {
        restore();
        assertWaits("rolled_back", "was rolled back or restored: it has 2 of 3 blocks");
        restore();
        assertWaits("rolled_back", "was rolled back or restored: it has 2 of 3 blocks");

        assertCatchesUp();
    }

    @Test
    void theBlocksAfterTheBackupKeepTheRulesThatTheReplacedLedgerGaveThem() throws IOException {
        network.start(offline.with("ledger.fabricRelease", "3.1.6")).close();

        restore();

        RuleHistory rules = RuleHistory.of(LedgerFile.DATABASE.in(data, CHANNEL));
        assertThat(rules.at(2)).contains(FabricRules.V3_1_5);
        assertThat(rules.at(3)).contains(FabricRules.V3_1_6);
    }

    @Test
    void theReplacedLedgersHeightCountsAlthoughAPowerCutHasLostItsRecord() throws IOException {
        Files.write(LedgerFile.HEIGHT.in(data, CHANNEL), Longs.toByteArray(2));

        restore();

        assertWaits("rolled_back", "was rolled back or restored: it has 2 of 3 blocks");
    }

    @Test
    @Provokes("restored")
    void withoutItsFormerLedgerAPeerWaitsUntilItHasCaughtUp() throws IOException {
        PrivateFiles.deleteTree(data);
        restore();
        try (GossipPeer peer = network.start(offline)) {
            assertRaised("restored", peer.findings().join());
        }
        restore();
        assertWaits("restored", "was restored from a backup");

        assertCatchesUp();
    }

    @Test
    void aLedgerThatIsBehindItsBackupDoesNotTellTheFormerHeight() throws IOException {
        PrivateFiles.deleteTree(data.resolve("ledgers"));
        try (GossipPeer peer = network.start(offline)) {
            peer.join(network.genesis).join().value();
        }

        restore();

        assertWaits("restored", "was restored from a backup");
    }

    @Test
    void aRollbackDoesNotEndTheWait() throws IOException {
        PrivateFiles.deleteTree(data);
        restore();
        StoppedPeer.change(offline, StoppedPeer::reset);

        try (GossipPeer peer = network.start(offline)) {
            assertThat(peer.findings().join()).extracting(HealthFinding::name).contains("restored", "rolled_back");
        }
        assertCatchesUp();
    }

    @Test
    void theWaitEndsWhenItsFileIsDeleted() throws IOException {
        PrivateFiles.deleteTree(data);
        restore();

        Files.delete(LedgerFile.PRE_RESET_HEIGHT.in(data, CHANNEL));

        assertThat(read(network.start(offline)).join()).isEqualTo(Optional.empty());
    }
}
