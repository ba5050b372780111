package dev.grapevine.ledger.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.rocks.HeightMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of one peer, and of two that share it. */
class ArchiveTest {
    private final Path directory;
    private final FaultyStore store;

    @AutoClose
    private final ArchivingLedger peer;

    ArchiveTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.store = new FaultyStore(directory.resolve("archive"));
        this.peer = new ArchivingLedger(directory.resolve("first"), store);
    }

    @Test
    void prunedBlocksAreServedByteForByteFromSmallerSegments() throws IOException {
        peer.commit(1010);
        List<ByteString> before = peer.all();

        peer.prune(100);
        peer.prune(1005);
        peer.restart(store);

        assertThat(peer.ledger().chain().first()).isEqualTo(1005);
        assertThat(peer.ledger().first()).isZero();
        assertThat(peer.all()).isEqualTo(before);
        assertThat(peer.block(-1)).isEmpty();
        assertThat(store.segments())
                .map(file -> directory.relativize(file).toString().replaceAll("-\\w{16}", ""))
                .containsExactly(
                        "archive/handmade/000000000000/0-999.segment",
                        "archive/handmade/000000001000/1000-1010.segment");
        assertThat(Files.size(store.segments().get(0)))
                .isLessThan(before.stream().mapToLong(ByteString::size).sum() / 3);
    }

    @Test
    void theBindingIsSynced() throws IOException {
        peer.commit(1);
        long before = lastSyncedWrite();

        assertThat(peer.review()).isEmpty();

        assertThat(lastSyncedWrite()).isGreaterThan(before);
        assertThat(Syncs.unsynced(directory.resolve("first"), "\\d+\\.log")).isEmpty();
    }

    @Test
    void aPruningIsSyncedBeforeItFreesTheSpace() throws IOException {
        peer.commit(3);
        List<Long> synced = new ArrayList<>();

        peer.ledger().pruner().prune(2, Optional.empty(), status -> {
            if (status.equals("0 of 2 blocks done") || status.equals("freeing the disk space")) {
                synced.add(lastSyncedWrite());
            }
        });

        assertThat(synced.get(synced.size() - 1)).isGreaterThan(synced.get(0));
    }

    /** Writes that are not synced may stay in RocksDB's own buffer, where they dirty no page. */
    private long lastSyncedWrite() {
        try {
            return new HeightMark(directory.resolve("first/handmade/chain"))
                    .read()
                    .sequence();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aLargeBlockIsFetchedAlone() throws IOException {
        peer.appendAll(List.of("small", "l".repeat(LargeArrays.LARGE), "small", "last"));
        List<ByteString> before = peer.all();

        peer.prune(4);

        assertThat(peer.all()).isEqualTo(before);
        assertThat(peer.blocks().fetch(0, 9, Long.MAX_VALUE).join()).isEqualTo(before.subList(0, 2));
        assertThat(peer.blocks().fetch(2, 9, Long.MAX_VALUE).join()).isEqualTo(before.subList(2, 3));
    }

    @Test
    void aStreamReadsAheadFromItsSecondBlockOnAndReleasesThat() throws IOException {
        peer.commit(5);
        peer.prune(5);
        Quota quota = Account.ARCHIVED_BLOCKS.quota();

        try (BlockReader reader = peer.blocks().streamReader(BlockMemory.CLIENT)) {
            assertThat(ArchivingLedger.read(reader, 0)).isPresent();
            assertThat(quota.used()).isZero();
            assertThat(ArchivingLedger.read(reader, 1)).isPresent();
            store.isAway = true;

            assertThat(reader.block(2)).isPresent();
            assertThat(quota.used()).isPositive();
        }

        assertThat(quota.used()).isZero();
    }

    @Test
    void aSecondPeerWritesNothingAndServesItsOwnSignatures() throws IOException {
        try (ArchivingLedger second = new ArchivingLedger(directory.resolve("second"), store)) {
            peer.commit(20);
            second.commit(10);
            List<ByteString> own = second.all();
            assertThat(own.get(1)).isNotEqualTo(peer.block(1).orElseThrow());

            peer.prune(5);
            second.prune(10);

            assertThat(store.writes).hasValue(1);
            assertThat(second.all()).isEqualTo(own);
        }
    }

    @Test
    void aSecondPeerArchivesAgainWhatIsDamagedAndSoMendsTheFirst() throws IOException {
        try (ArchivingLedger second = new ArchivingLedger(directory.resolve("second"), store)) {
            peer.commit(10);
            second.commit(10);
            List<ByteString> before = peer.all();
            peer.prune(10);
            Path shared = store.segments().get(0);
            Files.write(shared, Arrays.copyOf(Files.readAllBytes(shared), (int) Files.size(shared) - 1000));
            assertThatThrownBy(peer::all).isInstanceOf(ArchiveUnavailableException.class);

            second.prune(10);

            assertThat(peer.all()).isEqualTo(before);
            assertThat(peer.failure()).isEmpty();
        }
    }

    @Test
    void theFilesOfAnEarlierVersionAreServedAndContinued() throws IOException {
        peer.commit(9);
        List<ByteString> before = peer.all();
        Path old = Files.createDirectories(directory.resolve("archive/handmade"));
        for (int number = 2; number < 6; number++) {
            Files.write(old.resolve(number + ".block"), before.get(number).toByteArray());
        }
        peer.restart(Optional.empty());
        peer.prune(6);
        peer.restart(store);
        assertThat(peer.blocks().first()).isEqualTo(6);

        peer.review();
        assertThat(peer.all()).isEqualTo(before.subList(2, 10));
        peer.prune(9);

        assertThat(peer.all()).isEqualTo(before.subList(2, 10));
        assertThat(peer.block(1)).isEmpty();
        assertThatThrownBy(() -> peer.ledger().rebuild(0)).hasMessageContaining("begins at block 2");
    }

    @Test
    void anArchiveThatHasMovedIsServedAndContinued() throws IOException {
        peer.commit(9);
        List<ByteString> before = peer.all();
        peer.prune(5);

        peer.restart(new FaultyStore(Files.move(directory.resolve("archive"), directory.resolve("moved"))));

        assertThat(peer.all()).isEqualTo(before);
        peer.prune(9);
        assertThat(peer.all()).isEqualTo(before);
    }

    @Test
    void aPruningAfterADetachmentEndsTheArchivesUse() throws IOException {
        peer.commit(3);
        peer.prune(3);
        peer.commit(6);
        peer.restart(Optional.empty());
        assertThat(peer.block(1)).isEmpty();
        peer.rebind(true);
        peer.prune(7);

        peer.restart(store);

        assertThat(peer.blocks().first()).isEqualTo(7);
        assertThatThrownBy(() -> peer.prune(8))
                .hasMessageContaining("lacks block 6, which is no longer here; use another archive");
        peer.restart(new FaultyStore(directory.resolve("another")));
        peer.prune(8);
        assertThat(peer.all()).hasSize(3);
    }

    @Test
    void aPeerThatJoinedFromASnapshotSharesAnArchiveThatIsBehind() throws IOException {
        peer.commit(3);
        peer.prune(3);
        peer.commit(6);
        try (ArchivingLedger joined = peer.joinFromSnapshot(directory.resolve("joined"), store)) {
            joined.commit(3);
            peer.commit(3);
            List<ByteString> own = joined.all();
            List<ByteString> whole = peer.all();

            joined.review();
            joined.prune(12);
            peer.prune(12);

            assertThat(joined.failure()).isEmpty();
            assertThat(joined.all()).hasSize(3).isEqualTo(own);
            assertThat(peer.all()).isEqualTo(whole);
        }
    }

    @Test
    void eachFurtherStateRequestOrQueryTakesOneRequestToTheStore() throws IOException {
        peer.commit(9);
        peer.prune(9);
        assertThat(peer.blocks().fetch(0, 2, Long.MAX_VALUE).join()).hasSize(3);
        store.requests.set(0);

        assertThat(peer.blocks().fetch(3, 5, Long.MAX_VALUE).join()).hasSize(3);

        assertThat(store.requests).hasValue(1);
        assertThat(peer.block(7)).isPresent();
        assertThat(peer.block(1)).isPresent();
        assertThat(store.requests).hasValue(3);
    }

    @Test
    void aKilledWritersFileIsDeletedByTheNextWrite() throws IOException {
        Path abandoned = Files.createFile(Files.createDirectories(directory.resolve("archive/handmade/000000000000"))
                .resolve("1.unfinished"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(0));
        peer.commit(1);

        peer.prune(1);

        assertThat(abandoned).doesNotExist();
    }
}
