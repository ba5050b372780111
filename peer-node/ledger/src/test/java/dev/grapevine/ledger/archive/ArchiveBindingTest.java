package dev.grapevine.ledger.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.RebindResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ledger whose archive is left out, replaced or incomplete. It has pruned blocks 0 to 8 into three segments. */
@Tag("full")
class ArchiveBindingTest {
    private final Path directory;
    private final Path root;
    private final FaultyStore store;
    private final List<ByteString> blocks;

    @AutoClose
    private final ArchivingLedger peer;

    ArchiveBindingTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.root = directory.resolve("archive");
        this.store = new FaultyStore(root);
        this.peer = new ArchivingLedger(directory.resolve("first"), store);
        for (int below = 3; below <= 9; below += 3) {
            peer.commit(3);
            peer.prune(below);
        }
        peer.commit(3);
        blocks = peer.all();
    }

    private String fault() {
        return peer.blocks()
                .verify(0, Progress.NONE, (next, bytes) -> {})
                .orElseThrow()
                .getFault();
    }

    private void assertRefused(String cause) {
        assertThatThrownBy(() -> peer.prune(12)).hasMessageContaining(cause);
        assertThatThrownBy(() -> peer.ledger().pruner().dryRun(12, Progress.NONE))
                .hasMessageContaining(cause);
        assertThat(fault()).contains(cause);
        assertThat(peer.ledger().chain().first()).isEqualTo(9);
    }

    private void assertPrunesAndServesFrom(int first) throws IOException {
        peer.prune(12);
        assertThat(peer.review()).isEmpty();
        assertThat(peer.all()).isEqualTo(blocks.subList(first, 13));
    }

    @Test
    void nothingIsPrunedUntilTheArchiveIsConfiguredAgain() throws IOException {
        peer.restart(Optional.empty());

        assertRefused("no archive is configured, and the ledger is bound to " + root);
        assertThatThrownBy(
                        () -> peer.ledger().pruner().prune(12, Optional.of(directory.resolve("other")), Progress.NONE))
                .hasMessageContaining("lacks its archive");
        assertThatThrownBy(() -> peer.ledger().rebuild(0))
                .hasMessageContaining(root.toString())
                .hasMessageNotContaining("unjoin");

        peer.restart(store);
        assertPrunesAndServesFrom(0);
    }

    @Test
    void anArchiveIsDetachedOnlyIfTheLossIsAccepted() throws IOException {
        peer.restart(Optional.empty());

        assertThat(peer.rebind(false))
                .isEqualTo(RebindResult.newBuilder()
                        .setFormerArchive(root.resolve("handmade").toString())
                        .setFirstAfter(9)
                        .build());
        assertRefused("no archive is configured");

        peer.rebind(true);
        peer.restart(Optional.empty());
        assertPrunesAndServesFrom(12);
    }

    @Test
    void aStartFindsAGapAtTheSameLocation() throws IOException {
        Path middle = store.segments().get(1);
        Path aside = Files.move(middle, directory.resolve("aside"));
        peer.restart(store);

        assertRefused("lacks block 6");
        assertThat(peer.rebind(true).getFirstAfter()).isEqualTo(7);
        assertPrunesAndServesFrom(7);

        Files.move(aside, middle);
        peer.rebind(false);
        assertThat(peer.all()).isEqualTo(blocks);
    }

    @Test
    void aVerificationFindsATruncatedSegmentWhoseBlockAFileCanReplace() throws IOException {
        Path middle = store.segments().get(1);
        Files.write(middle, Arrays.copyOf(Files.readAllBytes(middle), (int) Files.size(middle) - 1));

        assertThat(fault()).contains("lacks block 6");
        assertRefused("it has only");

        Files.write(root.resolve("handmade/6.block"), blocks.get(6).toByteArray());
        assertPrunesAndServesFrom(0);
    }

    @Test
    void aLifecycleRuleIsNoticedWithoutARestart() throws IOException {
        store.isCold = true;
        assertRefused("a storage class that needs a restore");
        store.isCold = false;
        assertThat(peer.review()).isEmpty();

        Files.delete(store.segments().get(0));
        assertRefused("lacks block 0");
    }

    @Test
    void aCopyWithTheRightSizesThatCannotBeReadIsAFault() throws IOException {
        assertThat(fault()).isEmpty();
        Path newest = store.segments().get(2);
        byte[] intact = Files.readAllBytes(newest);
        Files.write(newest, new byte[intact.length]);
        assertThat(fault()).contains(newest.toString());

        peer.restart(store);
        assertThat(peer.review()).isEmpty();
        assertThat(peer.failure().orElseThrow()).startsWith("block 8 cannot be read");
        assertThatThrownBy(() -> peer.rebind(false)).hasMessageContaining(newest.toString());

        Files.write(newest, intact);
        assertThat(fault()).isEmpty();
        assertThat(peer.failure()).isEmpty();
    }

    @Test
    void anArchiveOfAnotherChainIsAnObstacleToARepair() throws IOException {
        assertThat(peer.blocks().obstacle(Progress.NONE)).isEmpty();
        FaultyStore foreign = new FaultyStore(directory.resolve("foreign"));
        try (ArchivingLedger other = new ArchivingLedger(directory.resolve("other"), foreign)) {
            other.appendAll(Collections.nCopies(10, "another chain"));
            other.prune(10);
        }
        peer.restart(foreign);

        assertThat(peer.blocks().obstacle(Progress.NONE).orElse("")).contains("block 8 is not a block of this chain");
    }

    @Test
    void aPruningWithoutItsVolumeCountsAsAFailure() throws IOException {
        Files.move(root, directory.resolve("unmounted"));

        assertThatThrownBy(() -> peer.prune(12)).hasMessageContaining("is absent");

        assertThat(peer.meters.value("ledger_archive_failures", "channel", "handmade"))
                .isEqualTo(1);
    }

    @Test
    void anAbandonedUploadDoesNotTakePrunedBlocksForDamage() throws IOException {
        NewSegment abandoned = NewSegment.of(peer.ledger().audit().state().chain(), 10, 13);
        peer.prune(12);

        assertThatThrownBy(() -> new BlockArchive(store, "handmade").add(abandoned))
                .hasMessageContaining("block 10");

        assertThat(peer.ledger().conditions().active()).isEmpty();
    }

    @Test
    void anOutageIsNeitherASuccessNorALoss() throws IOException {
        store.isAway = true;

        assertRefused("the store is away");
        assertThat(peer.failure()).isPresent();
        assertThatThrownBy(() -> peer.rebind(true)).hasMessage("the store is away");

        store.isAway = false;
        assertPrunesAndServesFrom(0);
        assertThat(peer.failure()).isEmpty();
    }

    @Test
    void anotherPeersArchiveOfTheSameChainNeedsARebinding() throws IOException {
        FaultyStore other = new FaultyStore(directory.resolve("other"));
        try (ArchivingLedger second = new ArchivingLedger(directory.resolve("second"), other)) {
            second.commit(10);
            second.prune(10);
        }
        peer.restart(other);

        assertRefused("has another identity");
        assertThat(peer.rebind(false).getApplied()).isTrue();
        assertPrunesAndServesFrom(0);
    }

    @Test
    void aVolumeThatIsUnmountedDuringAPruningTakesNoBlockWithIt() throws IOException {
        Path aside = directory.resolve("aside");
        store.beforeSegment =
                () -> assertThat(root.toFile().renameTo(aside.toFile())).isTrue();

        assertRefused("is absent");

        store.beforeSegment = () -> {};
        PrivateFiles.deleteTree(root);
        Files.move(aside, root);
        assertPrunesAndServesFrom(0);
    }

    @Test
    void aPeerFromASnapshotRecognisesAnotherChainByATransactionId() throws IOException {
        FaultyStore foreign = new FaultyStore(directory.resolve("foreign"));
        new BlockArchive(foreign, "handmade")
                .identify(new ArchiveIdentity("0123456789abcdef", 0, Sha256.of(ByteString.EMPTY), Optional.of("ffff")));

        try (ArchivingLedger joined = peer.joinFromSnapshot(directory.resolve("joined"), foreign)) {
            joined.commit(2);
            assertThatThrownBy(() -> joined.prune(14)).hasMessageContaining("holds another chain");
            assertThatThrownBy(() -> joined.rebind(true)).hasMessageContaining("holds another chain");
            assertThat(foreign.segments()).isEmpty();

            joined.restart(store);
            assertThat(joined.review()).isEmpty();
            assertThat(joined.blocks().binding().note().identity())
                    .isEqualTo(peer.blocks().binding().note().identity());
        }
    }

    @Test
    void theLedgerAndTheArchiveOfAnEarlierVersionAreBoundAtTheirFirstUse() throws IOException {
        PrivateFiles.deleteTree(root.resolve("handmade/identity"));
        peer.ledger().audit().state().chain().write((open, batch) -> {
            batch.delete(open.of(Table.NOTES), "archive-binding".getBytes(StandardCharsets.UTF_8));
            batch.put(
                    open.of(Table.NOTES),
                    "archive".getBytes(StandardCharsets.UTF_8),
                    ("\0".repeat(Long.BYTES) + root.resolve("handmade")).getBytes(StandardCharsets.UTF_8));
        });

        peer.restart(Optional.empty());
        assertRefused("no archive is configured");
        peer.restart(new FaultyStore(directory.resolve("empty")));
        assertRefused("lacks block 8");
        assertThat(directory.resolve("empty")).doesNotExist();

        peer.restart(store);
        assertPrunesAndServesFrom(0);
        assertThat(store.list("handmade/identity"))
                .containsExactly(peer.blocks().binding().note().identity());
    }

    @Test
    void aCancelledPruningDoesNotWaitForItsUpload() throws IOException {
        CompletableFuture<Boolean> mayFail = new CompletableFuture<>();
        AtomicBoolean hangs = new AtomicBoolean();
        store.beforeSegment = () -> {
            hangs.set(true);
            mayFail.join();
        };
        Progress stopping = status -> {
            if (hangs.get()) {
                throw new CancellationException("the peer is stopping");
            }
        };

        assertThatThrownBy(() -> peer.ledger().pruner().prune(12, Optional.empty(), stopping))
                .hasMessage("the peer is stopping");

        store.beforeSegment = () -> {};
        assertPrunesAndServesFrom(0);
        mayFail.cancel(false);
    }
}
