package dev.grapevine.ledger.prune;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.TransactionStatus;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PruneResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ledger of Org1 whose block 1 defines the chaincode {@code shop} with a collection of Org2. */
@Tag("full")
class PrunerTest {
    private static final ByteString SHOP = copyFromUtf8("shop");
    private static final ByteString KEY = copyFromUtf8("key");
    private static final String LARGE = "v".repeat(3000);
    private static final ValidationSettings SETTINGS = new ValidationSettings(
            StateDatabase.LEVELDB,
            SignatureProvider.fastest(),
            ForkJoinPool.commonPool(),
            new PrivateDataSettings(new MspId("Org1MSP"), 1000));

    @TempDir
    private Path folder;

    private final HandmadeChannel channel = new HandmadeChannel();
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private LedgerDirectory ledgers;
    private RocksLedger ledger;
    private int definitions;

    @BeforeEach
    void create() throws IOException {
        ledgers = LedgerDirectory.open(folder.resolve("ledgers"), Meters.NONE);
        ledgers.create(NAME, channel.genesis().toByteString());
        ledger = ledgers.open(NAME, loop, SETTINGS);
        define("Org2MSP");
    }

    @AfterEach
    void close() {
        ledger.close();
        ledgers.close();
        loop.close();
    }

    private void reopen() {
        ledger.close();
        ledger = ledgers.open(NAME, loop, SETTINGS);
    }

    private void define(String... members) {
        CollectionPolicyConfig.Builder policy = CollectionPolicyConfig.newBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(
                        1,
                        Stream.of(members)
                                .map(member -> SignaturePolicy.role(member, MSPRoleType.MEMBER))
                                .toList()));
        append(channel.endorsed(
                DefinitionChanges.LIFECYCLE,
                DefinitionChanges.define(
                        "shop",
                        ++definitions,
                        HandmadeChannel.MAJORITY.toByteString(),
                        Policies.collections(Policies.collection("prices").setMemberOrgsPolicy(policy)))));
    }

    /** Commits a block, and waits until the ledger has nothing left to do. */
    private Envelope append(Envelope transaction) {
        long number = ledger.height();
        CompletableFuture<Optional<Throwable>> appended = new CompletableFuture<>();
        ledger.append(
                new TestChain(NAME).of(number, ledger.lastHash(), transaction.toByteString()),
                failure -> appended.complete(Optional.ofNullable(failure)));
        assertThat(appended.join()).isEmpty();
        while (ledger.settledHeight() <= number || ledger.conditions().has(Condition.SCANNING)) {
            Thread.onSpinWait();
        }
        return transaction;
    }

    private static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    private Envelope commit(ChaincodeChanges changes) {
        return append(channel.endorsed("shop", changes));
    }

    private void fill(int blocks) {
        fill(blocks, mebibyte());
    }

    /** Adds blocks whose transactions are invalid, so that nothing of them is in the history. */
    private void fill(int blocks, ByteString value) {
        for (int block = 0; block < blocks; block++) {
            commit(shop().read("absent", new Height(1, 0)).write("key", value));
        }
    }

    /** Bytes that do not compress. */
    private static ByteString mebibyte() {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private Pruner pruner() {
        return ledger.pruner();
    }

    private PruneResult pruneAll() throws IOException {
        return pruner().prune(ledger.height() - 1, Optional.empty(), Progress.NONE);
    }

    private List<KeyModification> history() {
        return ledger.currentState().history(SHOP, KEY, 100, Long.MAX_VALUE);
    }

    private static String id(Envelope transaction) {
        return TransactionParser.id(transaction.toByteString()).toStringUtf8();
    }

    private long bytesOfBlockFiles() {
        return Arrays.stream(folder.resolve("ledgers/handmade/chain").toFile().listFiles())
                .filter(file -> file.getName().matches(".*\\.(blob|log)"))
                .mapToLong(File::length)
                .sum();
    }

    @Test
    void theHistoryStaysWholeAlsoWhereItPointedIntoBlocks() throws IOException {
        commit(shop().write("key", "small"));
        commit(shop().write("key", LARGE + "first").write("key", LARGE + "second"));
        commit(shop().delete("key"));
        commit(shop().write("key", LARGE));
        List<KeyModification> before = history();

        PruneResult summary = pruneAll();
        reopen();

        assertThat(ledger.first()).isEqualTo(5);
        assertThat(history()).hasSize(4).isEqualTo(before);
        assertThat(summary.getHistoryBytes()).isBetween(3000L, 3200L);
    }

    @Test
    void aSimulationThatBeganBeforeThePruningStillReadsTheHistory() throws IOException {
        commit(shop().write("key", LARGE));
        commit(shop());
        List<KeyModification> read = new ArrayList<>();
        LedgerMoment moment = ledger.moment();

        pruner().prune(3, Optional.empty(), status -> {
            if (ledger.first() == 3) {
                try (moment) {
                    moment.history(SHOP, KEY).forEachRemaining(read::add);
                }
            }
        });

        assertThat(read).hasSize(1).isEqualTo(history());
    }

    @Test
    void transactionIdsAndTheConfigurationOutliveTheirBlocks() throws IOException {
        Envelope old = commit(shop().write("key", "old"));
        commit(shop());
        ByteString genesis = ledger.chain().configBlock().orElseThrow();
        ChainInfo info = ledger.chain().info();

        pruneAll();
        ledger.close();
        ledgers.leave(NAME);
        ledgers.rejoin(NAME, channel.genesis().toByteString());
        reopen();

        Chain chain = ledger.chain();
        assertThat(chain.info()).isEqualTo(info);
        assertThat(chain.configBlock()).contains(genesis);
        assertThat(chain.blocks(2, 3, Long.MAX_VALUE)).isEmpty();
        assertThat(chain.transaction(id(old))).isEmpty();
        assertThat(chain.isBeforeFirst(id(old))).isTrue();
        assertThat(new ChannelLedger(ledger, Runnable::run).committed(id(old)).join())
                .isEqualTo(new TransactionStatus(new Height(2, 0), TxValidationCode.VALID));
        append(old);
        assertThat(chain.code(new TransactionPosition(4, 0))).isEqualTo(TxValidationCode.DUPLICATE_TXID_VALUE);
        assertThat(chain.verify().blocks()).isEqualTo(2);
        assertThatThrownBy(() -> ledger.rebuild(0))
                .hasMessageContaining("begins at block 3. Its state cannot be rebuilt");
    }

    @Test
    void aDryRunChangesNothingAndPredictsThePruningWhichFreesTheSpace() throws IOException {
        fill(5);
        commit(shop().write("key", LARGE));
        commit(shop());
        // Blocks that stay now share a file with the pruned ones.
        reopen();

        PruneResult predicted = pruner().dryRun(8, Progress.NONE);

        assertThat(ledger.chain().verify().blocks()).isEqualTo(9);
        assertThat(bytesOfBlockFiles()).isGreaterThan(5 << 20);
        PruneResult pruned = pruneAll();
        assertThat(pruned.toBuilder().clearRemainingBytes().build()).isEqualTo(predicted);
        assertThat(pruned.getTransactions()).isEqualTo(8);
        assertThat(pruned.getRemainingBytes()).isLessThan(10_000);
        // RocksDB deletes files in the background, and closing waits for that.
        ledger.close();
        assertThat(bytesOfBlockFiles()).isLessThan(10_000);
    }

    @Test
    void anInterruptedPruningLeavesAWholeLedgerAndIsFinishedByTheNext() throws IOException {
        fill(5);
        commit(shop());
        List<ByteString> blocks = ledger.chain().blocks(0, 6, Long.MAX_VALUE);
        Optional<Path> archive = Optional.of(folder.resolve("archive"));

        assertThatThrownBy(() -> pruner().prune(7, archive, status -> {
                    if (ledger.first() > 0) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
        reopen();

        assertThat(ledger.first()).isEqualTo(6);
        assertThat(ledger.chain().verify().blocks()).isEqualTo(2);
        assertThat(pruner().prune(7, archive, Progress.NONE).getRemainingBytes())
                .isLessThan(10_000);
        assertThat(archived("archive", 0, 6)).isEqualTo(blocks);
    }

    private List<ByteString> archived(String root, long first, long last) throws IOException {
        BlockArchive archive = new BlockArchive(new DirectoryStore(folder.resolve(root)), NAME.name());
        List<ByteString> blocks = new ArrayList<>();
        while (first + blocks.size() <= last) {
            archive.read(
                    first + blocks.size(),
                    last,
                    0,
                    BlockMemory.LEDGER,
                    (number, block) -> blocks.add(block.toByteString()));
        }
        return blocks;
    }

    /** Prunes all but the newest blocks on a disk that holds only the test's directory, and has so many mebibytes left. */
    private void pruneWithFree(int mebibytes, int keep, Optional<Path> archive) throws IOException {
        long capacity = bytesIn(folder.toFile()) + ((long) mebibytes << 20);
        pruner().prune(
                        ledger.height() - keep,
                        archive,
                        Progress.NONE,
                        directory -> capacity - bytesIn(folder.toFile()));
    }

    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(PrunerTest::bytesIn).sum();
    }

    @Test
    void aPruningEndsWhenDamageIsFoundMeanwhile() {
        commit(shop());

        assertThatThrownBy(() -> pruner().prune(2, Optional.empty(), status -> ledger.markDamaged("a bad page")))
                .hasMessageContaining("a bad page. It cannot be pruned");

        assertThat(ledger.first()).isZero();
    }

    @Test
    void aSecondPruningIsRefusedAndSucceedsAfterTheFirst() throws IOException {
        commit(shop());
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        FutureTask<PruneResult> first = new FutureTask<>(() -> pruner().prune(1, Optional.empty(), status -> {
            begun.complete(null);
            mayEnd.join();
        }));
        new Thread(first).start();
        begun.join();

        Throwable refusal = catchThrowable(this::pruneAll);
        mayEnd.complete(null);

        assertThat(refusal).hasMessageEndingWith("is being pruned already; try again later");
        assertThat(first).succeedsWithin(Duration.ofMinutes(1));
        assertThat(pruneAll().getFirstAfter()).isEqualTo(2);
    }

    @Test
    void aPruningThatARebuildHasOvertakenIsRepeated() throws IOException {
        commit(shop().write("key", LARGE));
        commit(shop());
        List<KeyModification> before = history();

        // The pruning checks the free space between reading a slice and removing it.
        assertThatThrownBy(() -> pruner().prune(3, Optional.empty(), Progress.NONE, directory -> {
                    ledger.rebuild(0);
                    while (ledger.conditions().rule(Operation.PRUNE).refuses()) {
                        Thread.onSpinWait();
                    }
                    return 1L << 40;
                }))
                .hasMessageEndingWith("rebuilt or reopened during the pruning; try again");

        assertThat(pruneAll().getFirstAfter()).isEqualTo(3);
        assertThat(history()).hasSize(1).isEqualTo(before);
    }

    @Test
    void aDiskWithoutRoomForAFlushLosesWholeFilesOfOldBlocks() throws IOException {
        fill(1);
        reopen();
        fill(3);
        long before = bytesOfBlockFiles();

        pruneWithFree(1, 3, Optional.empty());

        assertThat(bytesOfBlockFiles()).isLessThan(before - 1_000_000);
        assertThat(folder.resolve("ledgers/handmade/chain")).isDirectoryNotContaining("glob:**.blob");
        reopen();
        assertThat(ledger.chain().verify().blocks()).isEqualTo(3);
    }

    @Test
    void aPruningIsRefusedBeforehandIfWhatItCopiesOrFlushesDoesNotFit() throws IOException {
        // The file of block 1 also holds a block that stays.
        commit(shop());
        pruner().prune(1, Optional.empty(), Progress.NONE);
        commit(shop().write("key", mebibyte().concat(mebibyte())));
        commit(shop());

        assertThatThrownBy(() -> pruneWithFree(1, 3, Optional.empty()))
                .hasMessageStartingWith("No space left on device")
                .hasMessageContaining("to flush the newest blocks");
        assertThatThrownBy(() -> pruneWithFree(12, 1, Optional.empty())).hasMessageContaining("history of keys");
        assertThatThrownBy(() -> pruneWithFree(12, 2, Optional.of(folder.resolve("archive"))))
                .hasMessageContaining("the archive is on the ledger's disk");

        assertThat(ledger.first()).isOne();
        pruneWithFree(30, 1, Optional.empty());
        assertThat(ledger.first()).isEqualTo(4);
    }

    @Test
    void anArchiveOnTheSameDiskTakesTheSpaceThatThePruningFreesOnTheWay() throws IOException {
        for (int file = 0; file < 2; file++) {
            fill(4);
            reopen();
        }
        commit(shop());

        // The disk has room for the reserve and the blocks of one file, but not of both.
        pruneWithFree(22, 1, Optional.of(folder.resolve("archive")));

        assertThat(ledger.first()).isEqualTo(10);
    }

    @Test
    void compressedBlocksTakeTheirStoredSizeInAnArchiveToo() throws IOException {
        fill(3, ByteString.copyFrom(new byte[3 << 20]));
        commit(shop());
        reopen();

        assertThat(pruner().dryRun(5, Progress.NONE).getBlockBytes()).isBetween(30_000L, bytesOfBlockFiles());
        pruneWithFree(17, 1, Optional.of(folder.resolve("archive")));
        assertThat(bytesIn(folder.resolve("archive").toFile())).isLessThan(100_000);
        assertThat(ledger.first()).isEqualTo(5);
    }

    @Test
    void nothingIsPrunedThatCannotBeArchived() throws IOException {
        commit(shop());
        Path foreign = Files.createDirectories(folder.resolve("other/handmade")).resolve("1.block");
        Files.write(foreign, channel.genesis().toByteArray());
        Files.copy(foreign, foreign.resolveSibling("0.block"));

        assertThatThrownBy(() -> pruner().prune(2, Optional.of(folder.resolve("other")), Progress.NONE))
                .hasMessageContaining("1.block: block 1 is not a block of this chain");
        assertThatThrownBy(() -> pruner().prune(2, Optional.of(foreign), Progress.NONE))
                .hasMessageContaining("cannot be used");

        assertThat(ledger.first()).isZero();
        assertThat(foreign).hasBinaryContent(channel.genesis().toByteArray());

        Optional<Path> archive = Optional.of(folder.resolve("archive"));
        pruner().prune(1, archive, Progress.NONE);
        pruneAll();
        commit(shop());
        assertThatThrownBy(() -> pruner().prune(3, archive, Progress.NONE)).hasMessageContaining("lacks block 1");

        pruner().prune(3, Optional.of(folder.resolve("another")), Progress.NONE);
        assertThat(archived("another", 2, 2)).hasSize(1);
    }

    @Test
    void theLastBlockAndALedgerThatRecoversFromARollbackAreNotPruned() throws IOException {
        assertThatThrownBy(() -> pruner().prune(2, Optional.empty(), Progress.NONE))
                .hasMessageContaining("is 1 and is never pruned");
        assertThatThrownBy(() -> pruner().dryRun(-1, Progress.NONE)).isInstanceOf(IllegalArgumentException.class);

        ledgers.preResetHeight(NAME).raise(10);
        reopen();

        assertThatThrownBy(this::pruneAll).hasMessageContaining("was rolled back");
        assertThat(ledger.first()).isZero();
    }

    @Test
    void aNewMemberOfACollectionLooksForTheCurrentValuesOfPrunedBlocks() throws IOException {
        commit(shop().writePrivate("prices", "key", "overwritten"));
        commit(shop().writePrivate("prices", "key", "current"));
        commit(shop().writePrivate("prices", "other", "stored"));
        pruneAll();

        define("Org1MSP", "Org2MSP");

        assertThat(ledger.privateData().orElseThrow().missing(null, 10))
                .map(set -> set.id().block())
                .containsExactly(4L, 3L);
    }
}
