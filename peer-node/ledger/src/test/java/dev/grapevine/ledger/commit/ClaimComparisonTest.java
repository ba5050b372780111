package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.ledger.update.Updates;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClaimComparisonTest {
    /** As a Go peer has committed it, with its codes and its commit hash. */
    private static final Block COMMITTED = RecordedChain.blocks().get(9);

    private static final ClaimedVerdict CLAIM = ClaimedVerdict.of(COMMITTED);

    private final AtomicLong differing = new AtomicLong();
    private final ClaimComparison comparison = new ClaimComparison(RecordedChain.CHANNEL, differing::addAndGet);

    private static ValidatedBlock found(ByteString codes, ByteString commitHash) {
        return new ValidatedBlock(
                COMMITTED,
                codes,
                commitHash,
                List.of(),
                new Updates(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                new TreeMap<>(),
                false,
                Optional.empty());
    }

    @Test
    void countsBlocksOfWhichAnotherPeerSaysOtherwise() {
        comparison.compare(found(CLAIM.codes(), CLAIM.commitHash()), true);
        assertThat(differing).hasValue(0);

        comparison.compare(found(ByteString.copyFrom(new byte[] {99}), CLAIM.commitHash()), true);
        comparison.compare(found(CLAIM.codes(), ByteString.copyFromUtf8("another")), true);

        assertThat(differing).hasValue(2);
        assertThat(comparison.first()).get().asString().startsWith("block ").contains("transaction 0");
    }

    @Test
    void withCouchDbADifferentHashCountsOnlyUntilAKeyHasMetadata(@TempDir Path root) throws IOException {
        try (DocumentLedger peer = new DocumentLedger(root)) {
            ToIntFunction<TxValidationCode> claimed = code -> {
                peer.commit(ChaincodeChanges.of("shop").write("other", "{}"), code);
                return (int) peer.meters.value("ledger_verdict_differences", HandmadeChannel.NAME.name());
            };
            peer.commit(ChaincodeChanges.of("shop").write("key", "{\"b\": 1, \"a\": 2}"));
            assertThat(peer.ledger.hasComparableCommitHashes()).isTrue();
            assertThat(claimed.applyAsInt(TxValidationCode.VALID)).isEqualTo(1);

            peer.commit(ChaincodeChanges.of("shop").setPolicy("key", ByteString.EMPTY), TxValidationCode.VALID);

            assertThat(claimed.applyAsInt(TxValidationCode.VALID)).isEqualTo(1);
            assertThat(claimed.applyAsInt(TxValidationCode.MVCC_READ_CONFLICT)).isEqualTo(2);
        }
        try (DocumentLedger restarted = new DocumentLedger(root)) {
            assertThat(restarted.ledger.hasComparableCommitHashes()).isFalse();
        }
    }

    @Test
    @Tag("full")
    void withCouchDbHashesCountAfterPruningButNotAfterASnapshot(@TempDir Path root, @TempDir Path other)
            throws IOException {
        try (DocumentLedger peer = new DocumentLedger(root);
                LedgerDirectory directory = LedgerDirectory.open(other, Meters.NONE)) {
            directory.create(Snapshot.open(peer.snapshot(root)), DocumentLedger.SETTINGS);
            peer.change(1);
        }
        try (BlockStore chain =
                BlockStore.open(HandmadeChannel.NAME, ChannelFolders.open(root).of(HandmadeChannel.NAME))) {
            chain.prune(chain.lastBlock(1), Optional.of(new HandmadeChannel().genesis()), (open, batch) -> {});
            chain.sync();
        }

        try (DocumentLedger pruned = new DocumentLedger(root);
                DocumentLedger joined = new DocumentLedger(other)) {
            assertThat(pruned.ledger.hasComparableCommitHashes()).isTrue();
            assertThat(joined.ledger.hasComparableCommitHashes()).isFalse();
        }
    }

    @Test
    void namesWhatIsAmbiguousAmongGoPeers() {
        ClaimedVerdict faulty = new ClaimedVerdict(ByteString.copyFrom(new byte[] {10, 10}), ByteString.EMPTY);
        ClaimedVerdict other = new ClaimedVerdict(ByteString.copyFrom(new byte[] {25, 11}), ByteString.EMPTY);

        List<String> differences = faulty.differences(other);

        assertThat(differences.get(0)).startsWith("transaction 0 has code 25, not 10 (ambiguous");
        assertThat(differences.get(1)).isEqualTo("transaction 1 has code 11, not 10");
    }
}
