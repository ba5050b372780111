package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.export.SnapshotRequests;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.SnapshotMetadata;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A ledger that was begun with a snapshot after block {@link RecordedChain#MIDDLE}. */
@Tag("slow")
@Tag("full")
class LedgerOfSnapshotTest {
    private static final List<Block> RECORDED = RecordedChain.blocks();
    private static final int FIRST = RecordedChain.MIDDLE + 1;

    @TempDir
    Path root;

    private final TestChain chain = new TestChain(RecordedChain.CHANNEL);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private LedgerDirectory directory;
    private RocksLedger ledger;

    @BeforeEach
    void create() throws Exception {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(Snapshot.open(RecordedChain.replayed().middle()), ValidatingLedgerTest.SETTINGS);
        open();
    }

    private void open() {
        ledger = directory.open(RecordedChain.CHANNEL, loop, ValidatingLedgerTest.SETTINGS);
    }

    @AfterEach
    void close() {
        ledger.close();
        directory.close();
        loop.close();
    }

    private void append(int first, int end) throws Exception {
        for (Block block : RECORDED.subList(first, end)) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            ledger.append(chain.signed(block), failure -> {
                if (failure == null) {
                    done.complete(null);
                } else {
                    done.completeExceptionally(failure);
                }
            });
            done.get();
        }
    }

    @Test
    void goesOnWithTheVerdictsOfAPeerThatHasTheWholeChain() throws Exception {
        assertThat(ledger.height()).isEqualTo(FIRST);

        append(FIRST, FIRST + 10);
        ledger.close();
        open();
        append(FIRST + 10, FIRST + 20);

        List<ByteString> blocks = ledger.chain().blocks(FIRST, FIRST + 19, Long.MAX_VALUE);
        assertThat(blocks).hasSize(20);
        for (int index = 0; index < blocks.size(); index++) {
            assertThat(ClaimedVerdict.of(Block.parseFrom(blocks.get(index))))
                    .isEqualTo(ClaimedVerdict.of(RECORDED.get(FIRST + index)));
        }
        assertThat(ledger.chain().verify().blocks()).isEqualTo(20);
    }

    @Test
    void knowsWhereItBegins() throws Exception {
        LastBlock last = LastBlock.of(RECORDED.get(FIRST - 1).getHeader());

        assertThat(ledger.chain().first()).isEqualTo(FIRST);
        assertThat(ledger.chain().info()).isEqualTo(new ChainInfo(FIRST, last.hash(), last.previousHash()));
        assertThat(ledger.chain().block(FIRST - 1)).isEmpty();
        assertThat(ledger.chain().configBlock()).isEmpty();
        assertThat(ledger.chain().firstConfiguration()).isNotEmpty();

        append(FIRST, FIRST + 1);
        assertThat(ledger.chain().info())
                .isEqualTo(new ChainInfo(
                        FIRST + 1, LastBlock.of(RECORDED.get(FIRST).getHeader()).hash(), last.hash()));
        assertThatThrownBy(() -> ledger.rebuild(0)).hasMessageContaining("was created from a snapshot");
    }

    @Test
    void isTakenBackWithASnapshotAndNotWithTheGenesisBlock() throws Exception {
        ledger.close();
        directory.leave(RecordedChain.CHANNEL);

        assertThatThrownBy(() ->
                        directory.rejoin(RecordedChain.CHANNEL, RECORDED.get(0).toByteString()))
                .hasMessageContaining("has 0 blocks from block 301 on, and so cannot be compared with the block 0");
        directory.rejoin(
                RecordedChain.CHANNEL, LastBlock.of(RECORDED.get(FIRST - 1).getHeader()));

        assertThat(directory.joined()).containsExactly(RecordedChain.CHANNEL);
        open();
    }

    @Test
    void saysThatItCannotTellWhatCameOfEarlierTransactions() throws Exception {
        Envelope transaction =
                Envelope.parseFrom(RECORDED.get(FIRST - 1).getData().getData(0));
        String earlier = ChannelHeader.parseFrom(
                        Payload.parseFrom(transaction.getPayload()).getHeader().getChannelHeader())
                .getTxId();

        assertThatThrownBy(() -> new ChannelLedger(ledger, Runnable::run)
                        .committed(earlier)
                        .get(10, TimeUnit.SECONDS))
                .hasRootCauseMessage("transaction " + earlier + " was committed before block " + FIRST
                        + ", with which this peer's ledger begins: ask a peer that has the whole chain");
    }

    private void awaitSnapshots() {
        while (!snapshots().pending().isEmpty()) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    private SnapshotRequests snapshots() {
        return ledger.snapshots();
    }

    private SnapshotMetadata taken(long block) throws IOException {
        return Snapshot.open(root.resolve("+snapshots/completed/ledgerlab").resolve(Long.toString(block)))
                .metadata();
    }

    @Test
    void takesSnapshotsAfterTheVeryBlocksThatAreAskedFor() throws Exception {
        assertThat(snapshots().submit(FIRST + 9).value()).isEqualTo(FIRST + 9);
        append(FIRST, FIRST + 10);
        String expected;
        try (StoreView view = ledger.state().view()) {
            expected = SnapshotWriter.write(
                    root.resolve("expected"),
                    RecordedChain.CHANNEL,
                    LastBlock.of(RECORDED.get(FIRST + 9).getHeader()),
                    view,
                    StateDatabase.LEVELDB,
                    FabricRules.ORIGINAL);
        }
        append(FIRST + 10, RECORDED.size());
        assertThat(snapshots().submit(0).value()).isEqualTo(RECORDED.size() - 1);
        awaitSnapshots();

        assertThat(Hex.of(taken(FIRST + 9).hash())).isEqualTo(expected);
        Path recorded = Files.createDirectory(root.resolve("recorded"));
        writeRecorded(recorded);
        assertThat(taken(RECORDED.size() - 1)).isEqualTo(Snapshot.open(recorded).metadata());
        assertThat(root.resolve("+snapshots/temp")).isEmptyDirectory();
    }

    private Path database() {
        return root.resolve(RecordedChain.CHANNEL.name()).resolve("chain");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void takesSnapshotsOfTheRightBlocksAfterTheDiskWasFull() throws Exception {
        ChannelState heldSinceBefore = ledger.currentState();
        snapshots().submit(FIRST + 2);
        Path heightMark = ChannelFolders.heightMark(database());
        Files.delete(heightMark);
        Files.createSymbolicLink(heightMark, Path.of("/dev/full"));
        assertThatThrownBy(() -> append(FIRST, FIRST + 1)).hasMessageContaining("No space left");
        Files.delete(heightMark);

        append(FIRST, FIRST + 5);

        assertThat(snapshots().submit(0).value()).isEqualTo(FIRST + 4);
        assertThat(heldSinceBefore.savepoint().height()).isEqualTo(FIRST + 5);
        awaitSnapshots();
        assertThat(taken(FIRST + 2).last().number()).isEqualTo(FIRST + 2);
        assertThat(taken(FIRST + 4).commitHash())
                .isEqualTo(heldSinceBefore.savepoint().commitHash());
    }

    @Test
    void refusesToExportTheStateOfAnotherBlock() throws Exception {
        append(FIRST, FIRST + 3);
        ledger.close();
        try (BlockStore later = BlockStore.open(RecordedChain.CHANNEL, database())) {
            Path request = Files.createDirectories(later.requestedSnapshots().resolve(Long.toString(FIRST)));
            later.copyTo(request.resolve("chain"));
        }

        open();
        awaitSnapshots();

        assertThat(root.resolve("+snapshots/completed/ledgerlab/" + FIRST)).doesNotExist();
    }

    @Test
    void keepsRequestsForSnapshotsOverRestarts() throws Exception {
        snapshots().submit(FIRST + 1);
        snapshots().submit(FIRST + 50);
        snapshots().submit(FIRST + 70);
        snapshots().cancel(FIRST + 70);
        append(FIRST, FIRST + 2);
        ledger.close();
        directory.close();

        directory = LedgerDirectory.open(root, Meters.NONE);
        open();
        append(FIRST + 2, FIRST + 3);

        assertThat(snapshots().pending()).contains(FIRST + 50L).doesNotContain(FIRST + 70L);
        assertThat(snapshots().cancel(FIRST + 50).isAccepted()).isTrue();
        awaitSnapshots();
        assertThat(taken(FIRST + 1).last().number()).isEqualTo(FIRST + 1);
    }

    @Test
    void aCancelledRequestDoesNotReturnAfterAPowerCut() throws Exception {
        snapshots().submit(FIRST + 5);

        assertThat(Syncs.during(
                        database().resolveSibling("snapshots"),
                        () -> snapshots().cancel(FIRST + 5)))
                .contains("");
    }

    @Test
    void aRequestWhoseSnapshotIsCompleteIsNotExportedAgain() throws Exception {
        append(FIRST, FIRST + 1);
        snapshots().takeNow().get();
        ledger.close();
        Path remains = Files.createDirectories(database().resolveSibling("snapshots/" + FIRST));

        assertThat(Syncs.during(remains, () -> {
                    open();
                    awaitSnapshots();
                }))
                .isEmpty();

        assertThat(remains).doesNotExist();
    }

    @Test
    void refusesRequestsForSnapshotsInTheWordsOfFabric() throws Exception {
        append(FIRST, FIRST + 2);
        snapshots().submit(FIRST + 5);

        assertThat(snapshots().submit(FIRST).rejection().detail())
                .isEqualTo("requested snapshot for block number 301 cannot be less than the last committed block number"
                        + " 302");
        assertThat(snapshots().submit(FIRST + 5).rejection().detail())
                .isEqualTo("duplicate snapshot request for block number 306");
        assertThat(snapshots().cancel(FIRST + 6).rejection().detail())
                .isEqualTo("no snapshot request exists for block number 307");

        snapshots().cancel(FIRST + 5);
        snapshots().submit(0);
        awaitSnapshots();
        assertThat(snapshots().submit(0).rejection().detail())
                .isEqualTo("snapshot already generated for block number 302");
    }

    private static void writeRecorded(Path folder) throws IOException {
        for (var file : RecordedChain.snapshot().entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue().toByteArray());
        }
    }

    @Test
    void isNotLeftHalfMade() throws Exception {
        ledger.close();
        Path damaged = Files.createDirectory(root.resolve("damaged"));
        writeRecorded(damaged);
        Snapshot snapshot = Snapshot.open(damaged);
        Path state = damaged.resolve("private_state_hashes.data");
        Files.write(state, new byte[] {1, 5, 5});
        Path other = root.resolve("other");

        try (LedgerDirectory empty = LedgerDirectory.open(other, Meters.NONE)) {
            assertThatThrownBy(() -> empty.create(snapshot, ValidatingLedgerTest.SETTINGS))
                    .hasMessageContaining("is truncated or malformed");
            assertThat(other).isEmptyDirectory();
        }
        open();
    }
}
