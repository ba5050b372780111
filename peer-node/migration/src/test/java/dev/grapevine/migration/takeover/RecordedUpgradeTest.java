package dev.grapevine.migration.takeover;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.blockstore.TrustedBlocks;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.zip.GZIPInputStream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recorded directory of a Go peer whose channel began with V1_4_2, and the blocks that other Go peers committed afterwards. */
@Tag("recorded")
@Tag("full")
class RecordedUpgradeTest {
    private static final ChannelId LAB = new ChannelId("lab");

    @TempDir
    private Path directory;

    @Test
    void isTakenOverWithItsPrivateDataAndGoesOnAsGoPeersDid() throws IOException {
        RecordedNetwork.unpack("go-peer/v2.5.16-upgraded.zip", directory);
        List<Block> later = laterBlocks();
        assertThat(later.stream()
                        .mapToInt(block -> block.getData().getDataCount())
                        .sum())
                .isGreaterThan(1000);

        try (ReplacedPeer peer = new ReplacedPeer(directory, LAB)) {
            RocksLedger ledger = peer.start(ReplacedPeer.VALIDATING);
            assertThat(ledger.obstacle()).isEmpty();
            assertThat(ledger.chain().trusted()).contains(new TrustedBlocks(7, 1, 7));

            assertThat(PrivateDataTakeover.start(directory, ledger, peer.loop, ForkJoinPool.commonPool())
                            .join())
                    .isEqualTo(new PrivateDataTakeover.Summary(3, 0, 0, 0));
            Space shared = new Space(copyFromUtf8("old"), copyFromUtf8("shared"));
            assertThat(List.of("early", "late", "upgraded"))
                    .allMatch(key -> ledger.privateData()
                            .orElseThrow()
                            .value(shared, copyFromUtf8(key))
                            .isPresent());

            peer.receive(later);
            assertThat(ledger.trusted()).contains(new TrustedBlocks(7, 1, 7));
            for (Block block : later) {
                assertThat(peer.result(block.getHeader().getNumber())).isEqualTo(ClaimedVerdict.of(block));
            }
            // The snapshot covers what commit hashes leave out: expiry, key metadata and the history of collections.
            try (StoreView state = ledger.currentState().view()) {
                LastBlock last = LastBlock.of(later.get(later.size() - 1).getHeader());
                assertThat(SnapshotWriter.write(
                                directory.resolve("snapshot"),
                                LAB,
                                last,
                                state,
                                StateDatabase.LEVELDB,
                                FabricRules.ORIGINAL))
                        .isEqualTo("d15e57786439b9997318e7d37a96a54c01df857cf1c7e5a164af2da0ac5d3ac8");
            }
        }
    }

    private List<Block> laterBlocks() throws IOException {
        List<Block> blocks = new ArrayList<>();
        try (InputStream file = new GZIPInputStream(Files.newInputStream(directory.resolve("later-blocks.gz")))) {
            for (Block next = Block.parseDelimitedFrom(file); next != null; next = Block.parseDelimitedFrom(file)) {
                blocks.add(next);
            }
        }
        return blocks;
    }
}
