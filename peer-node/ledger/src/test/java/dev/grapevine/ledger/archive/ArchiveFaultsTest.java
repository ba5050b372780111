package dev.grapevine.ledger.archive;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.VerifiedArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that is slow, away or wrong. */
@Tag("full")
class ArchiveFaultsTest {
    private final Path directory;
    private final FaultyStore store;

    @AutoClose
    private final ArchivingLedger peer;

    ArchiveFaultsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.store = new FaultyStore(directory.resolve("archive"));
        this.peer = new ArchivingLedger(directory.resolve("first"), store);
    }

    /** Returns the blocks 0 to 5, of which all but the last are then pruned. */
    private List<ByteString> pruned() throws IOException {
        peer.commit(5);
        List<ByteString> blocks = peer.all();
        peer.prune(5);
        return blocks;
    }

    @Test
    void aDamagedBlockIsUnavailableUntilItsObjectIsRestored() throws IOException {
        List<ByteString> before = pruned();
        Path segment = store.segments().get(0);
        byte[] intact = Files.readAllBytes(segment);
        byte[] damaged = intact.clone();
        damaged[SegmentIndex.sizeFor(6) + 100] ^= 1;
        Files.write(segment, damaged);

        assertThatThrownBy(() -> peer.block(0))
                .isInstanceOf(ArchiveUnavailableException.class)
                .hasMessageNotContaining(directory.toString());
        assertThat(peer.block(1)).contains(before.get(1));
        assertThat(peer.failure())
                .contains("block 0 cannot be read: " + segment + ": block 0 does not match its checksum");
        assertThat(peer.ledger().first()).isEqualTo(5);

        Files.write(segment, intact);
        peer.blocks().probe();

        ArchivingLedger.await(() -> peer.failure().isEmpty());
        assertThat(peer.ledger().first()).isZero();
        assertThat(peer.ledger().conditions().active()).isEmpty();
    }

    @Test
    void aVerificationFindsDamageThatNoReaderHasMet() throws IOException {
        pruned();
        List<Long> reached = new ArrayList<>();
        assertThat(peer.blocks()
                        .verify(0, Progress.NONE, (next, bytes) -> reached.add(next))
                        .map(VerifiedArchive::getFault))
                .contains("");
        assertThat(reached).endsWith(5L);

        Path segment = store.segments().get(0);
        byte[] damaged = Files.readAllBytes(segment);
        damaged[SegmentIndex.sizeFor(6) + 100] ^= 1;
        Files.write(segment, damaged);

        assertThat(peer.blocks()
                        .verify(0, Progress.NONE, (next, bytes) -> {})
                        .orElseThrow()
                        .getFault())
                .contains("block 0 does not match its checksum");
    }

    @Test
    void noChangeOfASegmentGivesAWrongBlock() throws IOException {
        List<ByteString> before = pruned();
        Path segment = store.segments().get(0);
        byte[] intact = Files.readAllBytes(segment);
        Random random = new Random(1);
        int refused = 0;

        for (int round = 0; round < 200; round++) {
            byte[] changed = intact.clone();
            // Half of the changes hit the index, and half the smaller blocks after the genesis block.
            int place =
                    round % 2 == 0 ? random.nextInt(SegmentIndex.sizeFor(6)) : intact.length - 1 - random.nextInt(1500);
            changed[place] ^= (byte) (1 << random.nextInt(8));
            Files.write(segment, round % 5 == 0 ? Arrays.copyOf(intact, place) : changed);
            try {
                assertThat(peer.all()).isEqualTo(before);
            } catch (ArchiveUnavailableException e) {
                refused++;
            }
        }

        // The segment also has block 5, which is not pruned.
        assertThat(refused).isBetween(150, 199);
    }

    /** Leaves the archive one copy of block 2, in the form that has no checksum. */
    private void forge(ByteString block, Consumer<Block.Builder> change) throws IOException {
        for (Path segment : store.segments()) {
            Files.delete(segment);
        }
        Block.Builder forged = Block.parseFrom(block).toBuilder();
        change.accept(forged);
        Files.write(
                directory.resolve("archive/handmade/2.block"), forged.build().toByteArray());
    }

    private static void moveBoundary(Block.Builder block) {
        ByteString both = block.getData().getData(0).concat(block.getData().getData(1));
        block.getDataBuilder().setData(0, both.substring(0, 10)).setData(1, both.substring(10));
    }

    @Test
    void aForgedBlockIsRefused() throws IOException {
        List<ByteString> before = pruned();
        Consumer<Block.Builder> otherData = block -> block.getDataBuilder()
                .setData(
                        1,
                        ByteString.copyFrom(new byte[block.getData().getData(1).size()]));
        Consumer<Block.Builder> otherHeader =
                otherData.andThen(block -> block.getHeaderBuilder().setDataHash(BlockHash.ofData(block.build())));

        for (Consumer<Block.Builder> change : List.of(otherData, otherHeader, ArchiveFaultsTest::moveBoundary)) {
            forge(before.get(2), change);
            assertThatThrownBy(() -> peer.block(2)).isInstanceOf(ArchiveUnavailableException.class);
        }
        forge(before.get(3), unchanged -> {});
        assertThatThrownBy(() -> peer.block(2)).isInstanceOf(ArchiveUnavailableException.class);
    }

    @Test
    void forgedMetadataIsReplaced() throws IOException {
        List<ByteString> before = pruned();

        forge(
                before.get(2),
                block -> block.getMetadataBuilder()
                        .setMetadata(0, copyFromUtf8("another signature"))
                        .setMetadata(2, ByteString.copyFrom(new byte[2])));

        assertThat(peer.block(2)).contains(before.get(2));
    }

    @Test
    void aMovedBoundaryIsAlsoFoundInABlockThatAnEarlierVersionPruned() throws IOException {
        peer.commit(1);
        Block.Builder block = Block.parseFrom(peer.block(1).orElseThrow()).toBuilder();
        assertThat(BlockRemains.restore(block.build(), Optional.empty())).isEqualTo(block.build());

        moveBoundary(block);

        assertThatThrownBy(() -> BlockRemains.restore(block.build(), Optional.empty()))
                .hasMessage("the data of block 1 has changed");
    }

    @Test
    void aStoreThatHangsDelaysNeitherCommitsNorLocalReads() throws IOException {
        List<ByteString> before = pruned();
        Runnable release = store.hang();
        List<CompletableFuture<List<ByteString>>> waiting =
                Stream.generate(() -> peer.blocks().fetch(1, 1, 0)).limit(20).toList();

        peer.commit(1);
        CompletableFuture<List<ByteString>> local = new CompletableFuture<>();
        peer.ledger().read(5, 6, Long.MAX_VALUE, (blocks, failure) -> local.complete(blocks));

        assertThat(local.join()).hasSize(2);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        release.run();
        assertThat(waiting).map(CompletableFuture::join).containsOnly(before.subList(1, 2));
    }

    @Test
    void aReadEndsAtItsDeadline() throws IOException {
        pruned();
        Executor stuck = task -> {};
        peer.restart(Optional.of(new ArchiveAccess(store, stuck, Duration.ZERO)));

        assertThatThrownBy(() -> peer.block(1)).isInstanceOf(ArchiveUnavailableException.class);
        assertThat(peer.failure().orElseThrow()).endsWith("has not responded within 0 s");
    }

    @Test
    void anotherPeerGetsAnEmptyResponseWhileTheStoreIsAway() throws IOException {
        List<ByteString> before = pruned();
        List<List<ByteString>> responses = new ArrayList<>();

        for (boolean isAway : List.of(false, true)) {
            store.isAway = isAway;
            CompletableFuture<List<ByteString>> response = new CompletableFuture<>();
            peer.ledger().read(1, 3, Long.MAX_VALUE, (blocks, failure) -> response.complete(blocks));
            responses.add(response.join());
        }

        assertThat(responses).containsExactly(before.subList(1, 4), List.of());
    }

    @Test
    void nothingIsPrunedThatCannotBeReadBack() throws IOException {
        peer.commit(5);
        List<ByteString> before = peer.all();
        store.truncatesWrites = true;

        assertThatThrownBy(() -> peer.prune(5)).hasMessageContaining("cannot be read back from the archive");

        assertThat(peer.ledger().chain().first()).isZero();
        assertThat(peer.failure()).isPresent();
        store.truncatesWrites = false;
        peer.prune(5);
        assertThat(peer.failure()).isEmpty();
        assertThat(peer.all()).isEqualTo(before);
    }

    @Test
    void anArchiveOfAnotherChainIsRefused() throws IOException {
        pruned();
        try (ArchivingLedger other = new ArchivingLedger(directory.resolve("other"), store)) {
            other.appendAll(List.of("another", "chain"));

            assertThatThrownBy(() -> other.prune(2))
                    .hasMessageContaining("block 2 is not a block of this chain; use another archive");

            assertThat(other.ledger().chain().first()).isZero();
        }
    }

    @Test
    void anEmptyMountPointIsNotTakenForANewArchive() throws IOException {
        pruned();
        peer.commit(2);
        Files.move(directory.resolve("archive"), directory.resolve("unmounted"));
        peer.restart(store);

        assertThatThrownBy(() -> peer.prune(6)).hasMessageContaining("is absent");
        assertThatThrownBy(() -> peer.block(1)).isInstanceOf(ArchiveUnavailableException.class);
    }

    @Test
    void aRebuildKeepsTheStateIfTheArchiveCannotBeRead() throws IOException {
        pruned();
        store.isAway = true;

        assertThatThrownBy(() -> peer.ledger().rebuild(0))
                .hasMessage("the store is away. The state of channel handmade cannot be rebuilt without its archive");

        assertThat(peer.ledger().validatedHeight()).isEqualTo(6);
    }

    @Test
    void aWrongOrIncompleteNewLocationDoesNotEndTheServingOfArchivedBlocks() throws IOException {
        List<ByteString> before = pruned();
        peer.commit(2);
        Path moved = directory.resolve("moved");
        peer.restart(new FaultyStore(moved));

        assertThat(peer.review().orElseThrow()).contains("is absent");
        assertThatThrownBy(() -> peer.prune(6)).hasMessageContaining("copy it from " + directory.resolve("archive"));
        assertThatThrownBy(() -> peer.block(1)).isInstanceOf(ArchiveUnavailableException.class);

        Files.move(directory.resolve("archive"), moved);
        peer.prune(6);
        assertThat(peer.all()).startsWith(before.toArray(ByteString[]::new));
    }

    @Test
    void aFetchedBlockThatNoAccountCoversCannotFillTheHeap() throws IOException {
        List<ByteString> before = pruned();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        peer.restart(Optional.of(new ArchiveAccess(store, thread, Duration.ofMinutes(1))));
        Runnable resume = store.hang();
        try (BlockReader reader = peer.blocks().streamReader(BlockMemory.CLIENT)) {
            CompletableFuture<Boolean> arrived = new CompletableFuture<>();
            assertThatThrownBy(() -> reader.block(1))
                    .isInstanceOfSatisfying(
                            BlockPendingException.class, pending -> pending.whenOver(() -> arrived.complete(true)));
            resume.run();
            arrived.join();
            // The thread that has fetched the block refers to it until that thread takes its next task.
            assertThat(peer.block(2)).isPresent();
            resume = store.hang();

            // The collector frees all that it may before it refuses an allocation.
            assertThatThrownBy(() -> Arrays.fill(new long[Integer.MAX_VALUE - 8], 0, 1, 1))
                    .isInstanceOf(OutOfMemoryError.class);

            assertThatThrownBy(() -> reader.block(1)).isInstanceOf(BlockPendingException.class);
            resume.run();
            assertThat(ArchivingLedger.read(reader, 1)).contains(before.get(1));
        }
    }

    @Test
    void aRebuildThatWaitsForTheArchiveStoresNewBlocksAndSurvivesRestarts() throws IOException {
        List<ByteString> before = pruned();
        // The store fails after the rebuild has read all of it once.
        peer.ledger().rebuild(0, status -> store.isAway = !status.contains("archive"));
        ArchivingLedger.await(() -> peer.failure().isPresent());

        peer.store(List.of("new"));
        peer.restart(Optional.empty());
        ArchivingLedger.await(() -> peer.ledger().obstacle().isPresent());
        assertThat(peer.ledger().obstacle().orElseThrow()).endsWith("configure the archive again");
        store.isAway = false;
        peer.restart(store);

        peer.commit(1);
        assertThat(peer.ledger().validatedHeight()).isEqualTo(8);
        assertThat(peer.all()).startsWith(before.toArray(ByteString[]::new));
    }
}
