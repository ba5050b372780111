package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Meters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class LedgerDamageTest {
    @TempDir
    Path root;

    private LedgerDirectory directory;

    @BeforeEach
    void create() throws Exception {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(TestChain.CHANNEL, TestChain.genesis());
    }

    @Test
    void refusesToOpenALogThatIsDamagedInTheMiddle() throws Exception {
        appendBlocks(50);
        damage(".log", 0.5);

        assertThatThrownBy(this::open)
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("channel harbour")
                .hasMessageContaining("is damaged")
                .hasMessageContaining("ledger repair");
    }

    @ParameterizedTest
    @CsvSource({"true, synced writes are lost", "false, the last 1 of its 51 blocks are lost"})
    void refusesAChainThatIsShorterThanWhatWasSynced(boolean isTorn, String cause) throws Exception {
        appendBlocks(50);
        Path log = largest(".log");
        List<Long> ends = new ArrayList<>();
        LogFile.read(log, fragment -> {
            if (fragment.isLast()) {
                ends.add(fragment.end());
            }
        });
        Files.write(
                log,
                Arrays.copyOf(Files.readAllBytes(log), ends.get(ends.size() - 2).intValue() + (isTorn ? 20 : 0)));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(this::open)
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining(cause)
                    .hasMessageContaining("ledger repair");
        }
    }

    @Test
    void missesNothingAfterATornEndThatWasNeverDurable() throws Exception {
        appendBlocks(50);
        Files.write(largest(".log"), new byte[] {1, 2, 3, 4, 5}, StandardOpenOption.APPEND);

        try (RocksLedger ledger = open()) {
            assertThat(ledger.height()).isEqualTo(51);
        }
    }

    @Test
    void refusesAChainThatHasLostItsLogWithAllItsBlocks() throws Exception {
        Files.delete(largest(".log"));

        assertThatThrownBy(this::open)
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("the last 1 of its 1 blocks are lost");
    }

    /** What is in the middle of a small table was read already, and is not read again by this process. */
    @ParameterizedTest
    @CsvSource({".sst, 0.99", ".blob, 0.5"})
    void callsADamagedTableDamaged(String suffix, double place) throws Exception {
        appendBlocks(50);
        open().close();
        damage(suffix, place);

        assertThatThrownBy(() -> open().chain().verify())
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("is damaged")
                .hasMessageContaining("ledger repair");
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", "CURRENT"})
    void callsAMissingFileDamage(String suffix) throws Exception {
        appendBlocks(50);
        open().close();
        Files.delete(largest(suffix));

        assertThatThrownBy(this::open).isInstanceOf(LedgerException.class).hasMessageContaining("is damaged");
    }

    @Test
    void letsNobodyElseReadTheLedgers() throws Exception {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));

        LedgerDirectory.open(root, Meters.NONE).close();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("harbour"))))
                .isEqualTo("rwx------");
    }

    @Test
    void takesALeftChannelBackOnlyWithItsOwnGenesisBlock() throws Exception {
        directory.leave(TestChain.CHANNEL);
        ByteString other = ModelledCrypto.block(
                TestChain.CHANNEL, 0, ByteString.EMPTY, List.of(ByteString.copyFromUtf8("another")));

        assertThatThrownBy(() -> directory.rejoin(TestChain.CHANNEL, other))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("has the hash " + hash(TestChain.genesis()))
                .hasMessageContaining("the given block has " + hash(other));
        assertThat(directory.joined()).isEmpty();
    }

    private static String hash(ByteString genesis) throws Exception {
        return Hex.of(BlockHash.ofHeader(Block.parseFrom(genesis).getHeader()));
    }

    @Test
    void findsABlockThatWasAlteredBehindItsBack() throws Exception {
        appendBlocks(40);
        Path chain = root.resolve("harbour").resolve("chain");
        try (RocksTables tables = RocksTables.open(chain)) {
            tables.db()
                    .put(
                            tables.of(Table.BLOCKS),
                            Keys.number(7),
                            tables.db().get(tables.of(Table.BLOCKS), Keys.number(8)));
            tables.db().flushWal(true);
        }

        try (RocksLedger ledger = open()) {
            assertThatThrownBy(() -> ledger.chain().verify())
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("block 7 has the header number 8");
        }
    }

    @Test
    void refusesToOpenAChainWhoseEndLacksAnIndexEntry() throws Exception {
        appendBlocks(40);
        ByteString last;
        try (RocksLedger ledger = open()) {
            last = ledger.lastHash();
        }
        try (RocksTables tables = RocksTables.open(root.resolve("harbour").resolve("chain"))) {
            tables.db().delete(tables.of(Table.HASHES), last.toByteArray());
            tables.db().flushWal(true);
        }

        assertThatThrownBy(this::open).hasMessageContaining("the hash of block 40 is not indexed");
    }

    @Test
    void saysSoWhenAnotherProcessHasTheLedger() {
        try (RocksLedger first = open()) {
            assertThat(first.height()).isEqualTo(1);
            assertThatThrownBy(this::open).hasMessageContaining("in use by another process");
        }

        try (RocksLedger second = open()) {
            assertThat(second.height()).isEqualTo(1);
        }
    }

    @Test
    void tellsEveryListenerWhenTheDiskFails() throws Exception {
        EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
        open().close();
        Runnable full = () -> {
            throw new LedgerException("No space left on device", null);
        };
        List<@Nullable Throwable> outcomes = new ArrayList<>();
        CompletableFuture<Void> both = new CompletableFuture<>();

        try (RocksLedger ledger = TestLedgers.withSync(root, full, loop)) {
            for (int i = 0; i < 2; i++) {
                ledger.append(new TestChain().after(1, ledger.lastHash(), 10), failure -> {
                    outcomes.add(failure);
                    if (outcomes.size() == 2) {
                        both.complete(null);
                    }
                });
            }
            both.get();
            assertThat(ledger.height()).isEqualTo(1);
        }
        loop.close();

        assertThat(outcomes).allSatisfy(failure -> assertThat(failure).hasMessageContaining("No space left"));
    }

    @Test
    void aBlockCountsAsValidatedOnlyWhenItCanBeRead() throws Exception {
        open().close();
        CompletableFuture<RocksLedger> opened = new CompletableFuture<>();
        List<Long> leads = new CopyOnWriteArrayList<>();
        Runnable sync = () -> leads.add(
                opened.join().validatedHeight() - opened.join().chain().height());

        try (EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
                RocksLedger ledger = TestLedgers.withSync(root, sync, loop)) {
            opened.complete(ledger);
            CompletableFuture<Boolean> stored = new CompletableFuture<>();
            ledger.append(new TestChain().after(1, ledger.lastHash(), 10), failure -> stored.complete(failure == null));
            assertThat(stored.get()).isTrue();
        }

        assertThat(leads).isNotEmpty().allMatch(lead -> lead <= 0);
    }

    @Test
    void keepsTheChainOfAChannelThatWasLeft() throws Exception {
        appendBlocks(3);

        directory.leave(TestChain.CHANNEL);
        assertThat(directory.joined()).isEmpty();
        assertThat(directory.left()).containsExactly(TestChain.CHANNEL);

        directory.rejoin(TestChain.CHANNEL, TestChain.genesis());
        assertThat(directory.joined()).containsExactly(TestChain.CHANNEL);
        try (RocksLedger ledger = open()) {
            assertThat(ledger.height()).isEqualTo(4);
        }
    }

    @Test
    void forgetsAChannelWhoseCreationWasCutShort() throws Exception {
        Files.createDirectories(root.resolve("_lagoon").resolve("chain"));

        LedgerDirectory again = LedgerDirectory.open(root, Meters.NONE);

        assertThat(again.joined()).containsExactly(TestChain.CHANNEL);
        assertThat(root.resolve("_lagoon")).doesNotExist();
    }

    @Test
    void createsNoLedgerTwiceAndNoneFromALaterBlock() {
        ByteString later =
                new TestChain().after(3, ByteString.copyFromUtf8("hash"), 10).bytes();

        assertThatThrownBy(() -> directory.create(TestChain.CHANNEL, TestChain.genesis()))
                .hasMessageContaining("already");
        assertThatThrownBy(() -> directory.create(TestChain.CHANNEL, later)).hasMessageContaining("number 0");
        assertThatThrownBy(() -> directory.create(TestChain.CHANNEL, ByteString.copyFromUtf8("junk")))
                .hasMessageContaining("not a block");
    }

    private RocksLedger open() {
        return TestLedgers.open(directory, new VirtualTime(1).newNode());
    }

    private void appendBlocks(int count) {
        TestChain blocks = new TestChain();
        try (RocksLedger ledger = open()) {
            ByteString previous = ledger.lastHash();
            for (long number = 1; number <= count; number++) {
                var block = blocks.after(number, previous, 500);
                previous = block.headerHash();
                ledger.append(block, failure -> {});
            }
        }
    }

    private void damage(String suffix, double place) throws Exception {
        Path file = largest(suffix);
        byte[] content = Files.readAllBytes(file);
        content[(int) (content.length * place)] ^= 0x55;
        Files.write(file, content);
    }

    private Path largest(String suffix) throws Exception {
        try (Stream<Path> files = Files.list(root.resolve("harbour").resolve("chain"))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }
}
