package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.blockstore.StoredTransaction;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RocksLedgerTest {
    private static final byte INVALID = TxValidationCode.BAD_COMMON_HEADER_VALUE;

    @TempDir
    Path root;

    private final TestChain blocks = new TestChain();
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private LedgerDirectory directory;
    private RocksLedger ledger;

    @BeforeEach
    void create() throws Exception {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(TestChain.CHANNEL, TestChain.genesis());
        ledger = TestLedgers.open(directory, loop);
    }

    @AfterEach
    void close() {
        ledger.close();
        directory.close();
        loop.close();
    }

    @Test
    void acknowledgesABlockOnlyWhenItsLogIsSynced() throws Exception {
        append(withTransactions("first"));

        assertThat(Syncs.unsynced(root, "\\d+\\.log")).isEmpty();
        // RocksDB also has a buffer of its own.
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(file -> file.toString().endsWith(".log")))
                    .anySatisfy(log ->
                            assertThat(log).content(StandardCharsets.ISO_8859_1).contains("first"));
        }
    }

    /** A closed log always has a dirty page, but only its sync raises the mark. */
    @Test
    void syncsTheClearingOfItsState() throws Exception {
        append(withTransactions("first"));
        ledger.close();
        HeightMark mark = new HeightMark(directory.database(TestChain.CHANNEL));
        long before = mark.read().sequence();

        directory.clearState(TestChain.CHANNEL, TestLedgers.SETTINGS);

        assertThat(mark.read().sequence()).isGreaterThan(before);
    }

    @Test
    void syncsTheBlocksThatATakeoverImports() throws Exception {
        Block next = withTransactions("first").block();
        ledger.close();

        try (ChainImport imported = directory.importInto(TestChain.CHANNEL)) {
            imported.append(next);
        }

        assertThat(new HeightMark(directory.database(TestChain.CHANNEL)).read().height())
                .isEqualTo(2);
    }

    @Test
    void syncsTheRequestTheCopyAndTheFilesOfASnapshot() throws Exception {
        append(withTransactions("first"));
        String requests = TestChain.CHANNEL + "/snapshots";

        assertThat(Syncs.during(root, () -> ledger.snapshots().takeNow().get()))
                .map(name -> name.replaceAll("-\\d+-\\d+", ""))
                .containsSubsequence(
                        requests,
                        TestChain.CHANNEL.name(),
                        requests + "/1/begun",
                        requests + "/1",
                        requests + "/1/chain",
                        "+snapshots/temp/" + TestChain.CHANNEL,
                        "+snapshots/completed",
                        "+snapshots/completed/" + TestChain.CHANNEL);
        assertThat(Syncs.unsynced(root.resolve("+snapshots/completed"), ".*")).isEmpty();
    }

    @Test
    void acknowledgesBlocksInOrderWithTheHeightTheyBring() throws Exception {
        List<Long> heights = new ArrayList<>();
        CompletableFuture<Void> last = new CompletableFuture<>();

        for (VerifiedBlock block : following(20)) {
            ledger.append(block, failure -> {
                heights.add(ledger.height());
                if (block.number() == 20) {
                    last.complete(null);
                }
            });
        }
        last.get();

        assertThat(heights).hasSize(20).isSorted().doesNotHaveDuplicates().endsWith(21L);
    }

    @Test
    void findsABlockByNumberHashAndTransaction() throws Exception {
        VerifiedBlock block = withTransactions("first", "second");
        append(block);

        Chain chain = ledger.chain();
        Optional<ByteString> stored = chain.block(1);
        assertThat(stored).isPresent();
        assertThat(chain.blockByHash(block.headerHash())).isEqualTo(stored);
        assertThat(ledger.blocks().reader().blockByTransaction("second")).isEqualTo(stored);
        assertThat(chain.transaction("second"))
                .contains(new StoredTransaction(TestChain.transaction("second", "content"), 1, 1, INVALID));
        assertThat(chain.info()).isEqualTo(new ChainInfo(2, block.headerHash(), block.previousHash()));
        assertThat(chain.transaction("third")).isEmpty();
        assertThat(chain.block(2)).isEmpty();
        assertThat(chain.block(-1)).isEmpty();
    }

    @Test
    void answersARepeatedTransactionIdWithItsFirstPlace() throws Exception {
        append(withTransactions("again"));
        append(withTransactions("other", "again"));

        assertThat(ledger.chain().transaction("again").orElseThrow().block()).isEqualTo(1);
        assertThat(ledger.chain().verify().blocks()).isEqualTo(3);
    }

    @Test
    void keepsAnEntryThatDoesNotParseOutOfTheIndexOnly() throws Exception {
        ByteString odd = ByteString.copyFromUtf8("\u0001 no envelope");
        append(next(TestChain.transaction("plain", "content"), odd, TestChain.transaction("good", "content")));

        assertThat(ledger.chain().transaction("good").orElseThrow().index()).isEqualTo(2);
        assertThat(Block.parseFrom(ledger.chain().block(1).orElseThrow())
                        .getData()
                        .getData(1))
                .isEqualTo(odd);
        assertThat(ledger.chain().verify().transactions()).isEqualTo(4);
    }

    @Test
    void storesNobodysClaimThatATransactionIsValid() throws Exception {
        VerifiedBlock received = withTransactions("first", "second");
        append(blocks.verified(1, TestChain.asAnotherPeerStores(received.bytes(), (byte) 0)));

        Block stored = Block.parseFrom(ledger.chain().block(1).orElseThrow());
        assertThat(stored.getHeader()).isEqualTo(received.block().getHeader());
        assertThat(stored.getData()).isEqualTo(received.block().getData());
        assertThat(stored.getMetadata().getMetadata(0))
                .isEqualTo(received.block().getMetadata().getMetadata(0));
        assertThat(stored.getMetadata().getMetadata(1).toStringUtf8()).isEqualTo("last config");
        assertThat(stored.getMetadata().getMetadata(2)).isEqualTo(ByteString.copyFrom(new byte[] {INVALID, INVALID}));
        assertThat(stored.getMetadata().getMetadata(4))
                .isEqualTo(Metadata.newBuilder()
                        .setValue(ledger.state().savepoint().commitHash())
                        .build()
                        .toByteString());
    }

    @Test
    void refusesABlockThatDoesNotFollowAndEverythingAfterIt() throws Exception {
        List<VerifiedBlock> three = following(3);

        assertThatThrownBy(() -> append(three.get(1))).cause().hasMessageContaining("the next block is 1");
        assertThatThrownBy(() -> append(three.get(0))).cause().hasMessageContaining("the next block is 1");
        assertThat(ledger.height()).isEqualTo(1);
    }

    @Test
    void refusesABlockWithAnotherPreviousHash() {
        VerifiedBlock stranger = blocks.after(1, ByteString.copyFromUtf8("of another chain"), 10);

        assertThatThrownBy(() -> append(stranger)).cause().hasMessageContaining("previous hash");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void leavesNoLibraryBehindIfItIsKilled() throws IOException {
        try (Stream<String> files = Files.lines(Path.of("/proc/self/maps"))) {
            assertThat(files.filter(file -> file.contains("librocksdbjni")))
                    .isNotEmpty()
                    .allMatch(file -> file.endsWith("(deleted)"));
        }
    }

    /** On Linux, a disk that is always full. */
    private static final Path FULL = Path.of("/dev/full");

    @Test
    @EnabledOnOs(OS.LINUX)
    void takesBlocksAgainOnceTheDiskWorksAgain() throws Exception {
        List<VerifiedBlock> three = following(3);
        Path height = ChannelFolders.heightMark(root.resolve(TestChain.CHANNEL.name() + "/chain"));
        ledger.close();
        Files.delete(height);
        Files.createSymbolicLink(height, FULL);
        ledger = TestLedgers.open(directory, loop);
        for (VerifiedBlock block : List.of(three.get(0), three.get(1), three.get(0))) {
            assertThatThrownBy(() -> append(block)).cause().hasMessageContaining("No space left");
        }
        assertThat(ledger.chain().block(0)).isPresent();

        Files.delete(height);
        for (VerifiedBlock block : three) {
            append(block);
        }

        assertThat(ledger.height()).isEqualTo(4);
        assertThat(ledger.chain().verify().blocks()).isEqualTo(4);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBlockThatWasInFlightBehindAFailedOneDoesNotEndTheChainAfterTheRecovery() throws Exception {
        List<VerifiedBlock> three = following(3);
        Path height = ChannelFolders.heightMark(root.resolve(TestChain.CHANNEL.name() + "/chain"));
        Files.delete(height);
        Files.createSymbolicLink(height, FULL);
        assertThatThrownBy(() -> append(three.get(0))).cause().hasMessageContaining("No space left");
        Files.delete(height);
        while (ledger.conditions().has(Condition.UNWRITABLE)
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }

        assertThatThrownBy(() -> append(three.get(2))).cause().hasMessageContaining("No space left");

        for (VerifiedBlock block : three) {
            append(block);
        }
        assertThat(ledger.height()).isEqualTo(4);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void goesOnAnsweringWhileTheDiskHasNoRoomForItsLogs() throws Exception {
        VerifiedBlock block = following(1).get(0);
        Path chain = root.resolve(TestChain.CHANNEL.name()).resolve("chain");
        Path height = ChannelFolders.heightMark(chain);
        Path log = chain.resolve("000001.log");
        try (RandomAccessFile sparse = new RandomAccessFile(log.toFile(), "rw")) {
            sparse.setLength(Files.getFileStore(chain).getTotalSpace());
        }
        Files.delete(height);
        Files.createSymbolicLink(height, FULL);
        assertThatThrownBy(() -> append(block)).cause().hasMessageContaining("No space left");

        assertThatThrownBy(() -> append(block))
                .cause()
                .hasMessageContaining("resuming needs")
                .hasMessageContaining("free some space");
        assertThat(ledger.chain().block(0)).isPresent();

        Files.delete(log);
        Files.delete(height);
        append(block);
        assertThat(ledger.height()).isEqualTo(2);
    }

    @Test
    void readsARangeUpToTheBytesAskedForAndAtLeastOneBlock() throws Exception {
        for (VerifiedBlock block : following(5)) {
            append(block);
        }
        int size = ledger.chain().block(2).orElseThrow().size();

        assertThat(read(1, 9, Long.MAX_VALUE)).hasSize(5);
        assertThat(read(1, 2, Long.MAX_VALUE)).hasSize(2);
        assertThat(read(1, 9, 2L * size)).hasSize(2);
        assertThat(read(1, 9, 1)).hasSize(1);
        assertThat(read(6, 9, 1)).isEmpty();
    }

    @Test
    void goesOnWhereItStoppedAfterReopening() throws Exception {
        List<VerifiedBlock> three = following(3);
        append(three.get(0));
        append(three.get(1));
        ledger.close();

        ledger = TestLedgers.open(directory, loop);
        append(three.get(2));

        assertThat(ledger.height()).isEqualTo(4);
        assertThat(ledger.lastHash()).isEqualTo(three.get(2).headerHash());
        assertThat(ledger.chain().verify().blocks()).isEqualTo(4);
    }

    @Test
    void letsAReaderFollowTheChainAsItGrows() throws Exception {
        CompletableFuture<Long> grown = new CompletableFuture<>();
        ledger.onChange(() -> {
            if (ledger.height() > 1) {
                grown.complete(ledger.height());
            }
        });

        assertThat(ledger.chain().block(1)).isEmpty();
        append(following(1).get(0));

        assertThat(grown.get()).isEqualTo(2);
        assertThat(ledger.chain().block(1)).isPresent();
    }

    @Test
    void failsWhatIsAppendedToAClosedLedger() {
        ledger.close();

        assertThatThrownBy(() -> append(following(1).get(0))).cause().hasMessageContaining("closed");
        assertThatThrownBy(() -> ledger.chain().block(0)).hasMessageContaining("closed");
    }

    private void append(VerifiedBlock block) throws InterruptedException, ExecutionException {
        CompletableFuture<Void> done = new CompletableFuture<>();
        ledger.append(block, failure -> {
            if (failure == null) {
                done.complete(null);
            } else {
                done.completeExceptionally(failure);
            }
        });
        done.get();
    }

    private List<ByteString> read(long first, long last, long maxBytes) throws Exception {
        CompletableFuture<List<ByteString>> read = new CompletableFuture<>();
        ledger.read(first, last, maxBytes, (found, failure) -> read.complete(found));
        return read.get();
    }

    private List<VerifiedBlock> following(int count) {
        List<VerifiedBlock> following = new ArrayList<>();
        long number = ledger.height();
        ByteString previous = ledger.lastHash();
        for (int i = 0; i < count; i++) {
            VerifiedBlock block = blocks.after(number++, previous, 1000);
            previous = block.headerHash();
            following.add(block);
        }
        return following;
    }

    private VerifiedBlock withTransactions(String... ids) {
        ByteString[] transactions = new ByteString[ids.length];
        for (int i = 0; i < ids.length; i++) {
            transactions[i] = TestChain.transaction(ids[i], "content");
        }
        return next(transactions);
    }

    private VerifiedBlock next(ByteString... transactions) {
        return blocks.of(ledger.height(), ledger.lastHash(), transactions);
    }
}
