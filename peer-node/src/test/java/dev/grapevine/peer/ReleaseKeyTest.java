package dev.grapevine.peer;

import static dev.grapevine.ledger.ReleaseChains.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.ReleaseChains;
import dev.grapevine.ledger.backup.BackupDirectory;
import dev.grapevine.ledger.backup.InPlaceRestore;
import dev.grapevine.ledger.backup.Restore;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.peer.config.UnnamedRelease;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole peer has stored a chain with disputed blocks, which a Go peer of v3.1.6 has validated. */
@Tag("system")
class ReleaseKeyTest {
    private static final String KEY = "ledger.fabricRelease";
    private static final List<Block> BLOCKS = ReleaseChains.disputed();
    private static final ByteString GO_HASH =
            ClaimedVerdict.of(BLOCKS.getLast()).commitHash();

    @AutoClose
    private final TestNetwork network;

    private final PeerOptions options;

    ReleaseKeyTest(@TempDir Path directory) throws IOException {
        network = new TestNetwork(directory);
        options = network.options(0, TestNetwork.freeAddress());
    }

    private void storeChain() throws IOException {
        try (LedgerDirectory ledgers =
                LedgerDirectory.open(LedgerFile.rootIn(options.nodeOptions().storage()), Meters.NONE)) {
            ledgers.create(CHANNEL, BLOCKS.getFirst().toByteString());
            try (ChainImport chain = ledgers.importInto(CHANNEL)) {
                for (Block block : BLOCKS.subList(1, BLOCKS.size())) {
                    chain.append(block);
                }
            }
        }
    }

    private static ByteString lastCommitHash(GossipPeer peer) {
        eventually(() -> assertThat(peer.admin().status(CHANNEL).join().getValidatedHeight())
                .isEqualTo(BLOCKS.size()));
        return peer.ledger(CHANNEL)
                .block(BLOCKS.size() - 1L)
                .join()
                .orElseThrow()
                .commitHash();
    }

    @Test
    void theKeyResumesAStoppedChannelAndARebuildCorrectsAWrongKey() throws IOException {
        storeChain();
        try (GossipPeer peer = network.start(options)) {
            eventually(() -> assertThat(peer.findings().join())
                    .filteredOn(finding -> finding.name().equals("validation_stopped"))
                    .singleElement()
                    .asString()
                    .contains("block 4", "VALID", "ENDORSEMENT_POLICY_FAILURE", KEY));
        }
        try (GossipPeer peer = network.start(options.with(KEY, "3.1.6 handmade=2.5.17"))) {
            assertThat(lastCommitHash(peer)).isNotEqualTo(GO_HASH);
        }
        try (GossipPeer peer = network.start(options.with(KEY, "3.1.6"))) {
            assertThat(lastCommitHash(peer)).isNotEqualTo(GO_HASH);

            peer.admin().rebuildUnderRelease(CHANNEL, 4).join();

            assertThat(lastCommitHash(peer)).isEqualTo(GO_HASH);
        }
    }

    @Test
    void aRestoreKeepsTheRulesOfBlocksThatTheBackupHadOnlyStored(@TempDir Path backups) throws IOException {
        storeChain();
        try (GossipPeer peer = network.start(options.with("ledger.backups.rootDir", backups))) {
            eventually(() -> assertThat(peer.findings().join())
                    .anyMatch(finding -> finding.name().equals("validation_stopped")));
            peer.admin().backup().join();
        }
        try (GossipPeer peer = network.start(options.with(KEY, "3.1.6"))) {
            assertThat(lastCommitHash(peer)).isEqualTo(GO_HASH);
        }

        BackupDirectory directory = new BackupDirectory(backups);
        new InPlaceRestore(
                        new Restore(directory, directory.read(1)),
                        options.nodeOptions().storage())
                .run(Progress.NONE);

        try (GossipPeer peer = network.start(options.with(KEY, "3.1.6"))) {
            assertThat(lastCommitHash(peer)).isEqualTo(GO_HASH);
        }
    }

    @Test
    void aValueThatNamesNoReleaseIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options.with(KEY, 3.1))
                .withMessageContainingAll(KEY, "all three numbers");
    }

    @Test
    void theKeyIsAskedForUntilItNamesAReleaseForAllChannels() {
        assertThat(UnnamedRelease.in(options.settings())).isPresent();
        assertThat(UnnamedRelease.in(options.with(KEY, "handmade=3.1.6").settings()))
                .isPresent();
        assertThat(UnnamedRelease.in(options.with(KEY, "3.1.6").settings())).isEmpty();
    }
}
