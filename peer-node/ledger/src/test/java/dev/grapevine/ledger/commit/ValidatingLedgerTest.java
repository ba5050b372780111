package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class ValidatingLedgerTest {
    private static final List<Block> RECORDED = RecordedChain.blocks().subList(0, 170);
    private static final List<ClaimedVerdict> VERDICTS =
            RECORDED.stream().map(ClaimedVerdict::of).toList();
    private static final ByteString CHAINCODE = ByteString.copyFromUtf8("kvstore");
    static final ValidationSettings SETTINGS = new ValidationSettings(
                    StateDatabase.LEVELDB, SignatureProvider.fastest(), ForkJoinPool.commonPool())
            .with(RecordedChain.RELEASE);

    @TempDir
    Path root;

    private final TestChain chain = new TestChain(RecordedChain.CHANNEL);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final BlockingQueue<ValidatedBlock> validated = new LinkedBlockingQueue<>();
    private LedgerDirectory directory;
    private RocksLedger ledger;

    @BeforeEach
    void create() throws Exception {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(RecordedChain.CHANNEL, RECORDED.get(0).toByteString());
    }

    private void storeWithoutValidation(List<Block> blocks) throws IOException {
        try (ChainImport stored = directory.importInto(RecordedChain.CHANNEL)) {
            for (Block block : blocks) {
                stored.append(block);
            }
        }
    }

    private void open(ValidationSettings settings) {
        ledger = directory.open(RecordedChain.CHANNEL, loop, settings);
        ledger.onValidated(validated::add);
    }

    @AfterEach
    void close() {
        ledger.close();
        directory.close();
        loop.close();
    }

    private void append(List<Block> blocks) throws Exception {
        CompletableFuture<Void> last = new CompletableFuture<>();
        long lastNumber = blocks.get(blocks.size() - 1).getHeader().getNumber();
        for (Block block : blocks) {
            VerifiedBlock next = chain.signed(block);
            ledger.append(next, failure -> {
                if (failure != null) {
                    last.completeExceptionally(failure);
                } else if (next.number() == lastNumber) {
                    last.complete(null);
                }
            });
        }
        last.get();
        awaitVerdicts();
    }

    /** Blocks that come before the first is validated get their verdicts when there is nothing else to write. */
    private void awaitVerdicts() {
        while (ledger.obstacle().isEmpty()
                && ledger.state().savepoint().height() < ledger.chain().height()) {
            Thread.onSpinWait();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void resumesTheValidationOfStoredBlocksWithoutANewBlockOnceTheDiskWorksAgain() throws Exception {
        storeWithoutValidation(RECORDED.subList(1, 10));
        Path height = ChannelFolders.heightMark(root.resolve(RecordedChain.CHANNEL.name() + "/chain"));
        Files.delete(height);
        Files.createSymbolicLink(height, Path.of("/dev/full"));

        open(SETTINGS);
        while (!ledger.conditions().has(Condition.UNWRITABLE)
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
        assertThat(ledger.conditions().detail(Condition.UNWRITABLE))
                .get()
                .asString()
                .contains("No space left");
        assertThat(ledger.settledHeight()).isZero();

        CompletableFuture<Void> settled = new CompletableFuture<>();
        ledger.onChange(() -> {
            if (ledger.settledHeight() == 10) {
                settled.complete(null);
            }
        });
        Files.delete(height);
        settled.get(1, TimeUnit.MINUTES);
        assertThat(validated)
                .extracting(ValidatedBlock::number)
                .containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void aRebuildThatWasOrderedJustBeforeAStopRunsAfterIt() throws Exception {
        open(SETTINGS);
        append(RECORDED.subList(1, 5));
        ledger.close();
        try (BlockStore store = BlockStore.open(RecordedChain.CHANNEL, directory.database(RecordedChain.CHANNEL))) {
            ServedBlocks served = new ServedBlocks(
                    RecordedChain.CHANNEL,
                    store,
                    new Chain(store),
                    Optional.empty(),
                    Meters.NONE,
                    () -> {},
                    block -> Optional.empty());
            Validation withoutCommitter = new Validation(
                    RecordedChain.CHANNEL,
                    store,
                    served,
                    SETTINGS,
                    RuleHistory.of(store.directory()),
                    Meters.NONE,
                    Instant::now,
                    blocks -> {});
            withoutCommitter.restart(0, false);
            withoutCommitter.close();
        }

        for (boolean isDue : List.of(true, false)) {
            try (BlockStore store = BlockStore.open(RecordedChain.CHANNEL, directory.database(RecordedChain.CHANNEL));
                    OfflineValidation next = new OfflineValidation(
                            RecordedChain.CHANNEL,
                            store,
                            SETTINGS,
                            RuleHistory.of(store.directory()),
                            Optional.empty())) {
                List<String> steps = new ArrayList<>();
                next.run(steps::add);
                assertThat(steps).hasSize(isDue ? 5 : 0);
            }
        }
    }

    @Test
    void theCodesThatARebuildWillReplaceAreNotServedEvenAfterARestart() throws Exception {
        open(SETTINGS);
        append(RECORDED.subList(1, 10));
        ledger.close();

        for (boolean isRestarted : List.of(false, true)) {
            try (BlockStore store = BlockStore.open(RecordedChain.CHANNEL, directory.database(RecordedChain.CHANNEL))) {
                ServedBlocks served = new ServedBlocks(
                        RecordedChain.CHANNEL,
                        store,
                        new Chain(store),
                        Optional.empty(),
                        Meters.NONE,
                        () -> {},
                        block -> Optional.empty());
                Validation withoutCommitter = new Validation(
                        RecordedChain.CHANNEL,
                        store,
                        served,
                        SETTINGS,
                        RuleHistory.of(store.directory()),
                        Meters.NONE,
                        Instant::now,
                        blocks -> {});
                if (!isRestarted) {
                    withoutCommitter.restart(4, false);
                }
                assertThat(withoutCommitter.judgedHeight()).isEqualTo(4);
                withoutCommitter.catchUp();
                withoutCommitter.publish();
                assertThat(withoutCommitter.judgedHeight()).isEqualTo(4);
                withoutCommitter.close();
            }
        }
    }

    @Test
    void servesBlocksWithItsOwnVerdict() throws Exception {
        open(SETTINGS);

        append(RECORDED.subList(1, 60));

        assertThat(verdicts(ledger.chain().blocks(0, 59, Long.MAX_VALUE))).isEqualTo(VERDICTS.subList(0, 60));
        assertThat(ledger.state().savepoint().height()).isEqualTo(60);
    }

    @Test
    void tellsOfEachBlockOnceItIsDurable() throws Exception {
        open(SETTINGS);

        append(RECORDED.subList(1, 20));

        for (int number = 0; number < 20; number++) {
            assertThat(validated.take().number()).isEqualTo(number);
        }
    }

    @Test
    void validatesBlocksThatItHasHadBefore() throws Exception {
        storeWithoutValidation(RECORDED.subList(1, 40));

        open(SETTINGS);
        append(RECORDED.subList(40, 50));
        while (validated.take().number() < 49) {
            assertThat(ledger.chain().height()).isEqualTo(50);
        }
        assertThat(ledger.settledHeight()).isEqualTo(50);

        assertThat(verdicts(ledger.chain().blocks(0, 49, Long.MAX_VALUE))).isEqualTo(VERDICTS.subList(0, 50));
    }

    @Test
    void aMomentHasTheHeightOfItsTimeAndTheRevisionOfOthersOfThatTime() throws Exception {
        open(SETTINGS);
        append(RECORDED.subList(1, 3));

        try (LedgerMoment first = ledger.moment();
                LedgerMoment same = ledger.moment()) {
            append(RECORDED.subList(3, 4));
            try (LedgerMoment later = ledger.moment()) {
                assertThat(List.of(first.height(), same.height(), later.height()))
                        .containsExactly(3L, 3L, 4L);
                assertThat(first.revision()).isEqualTo(same.revision()).isNotEqualTo(later.revision());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 30, 100})
    void computesEverythingAnewOnDemand(long from) throws Exception {
        open(SETTINGS);
        append(RECORDED.subList(1, 60));
        Savepoint before = ledger.state().savepoint();
        while (validated.take().number() < 59) {
            assertThat(validated).hasSizeLessThan(60);
        }

        Object revision = ledger.currentState().revision();

        ledger.rebuild(from);

        for (int number = 0; number < 60; number++) {
            assertThat(validated.take().number()).isEqualTo(number);
        }
        assertThat(ledger.settledHeight()).isEqualTo(60);
        assertThat(ledger.state().savepoint()).isEqualTo(before);
        try (LedgerMoment moment = ledger.moment()) {
            assertThat(moment.revision())
                    .isEqualTo(ledger.currentState().revision())
                    .isNotEqualTo(revision);
        }
    }

    @Test
    void goesOnWithoutVerdictsBehindABlockThatNoPeerCanDecide() throws Exception {
        List<Block> following = new ArrayList<>(RECORDED.subList(1, RECORDED.size()));
        Block configuration = RECORDED.get(169);
        following.add(after(configuration, configuration.getData()));
        following.add(after(following.get(169), RECORDED.get(10).getData()));
        open(SETTINGS);

        append(following);

        ChannelState state = ledger.state();
        assertThat(state.savepoint().height()).isEqualTo(170);
        assertThat(ledger.obstacle()).hasValueSatisfying(why -> assertThat(why).contains("block 170"));
        assertThat(ledger.settledHeight()).isEqualTo(172);
        assertThat(verdicts(ledger.chain().blocks(171, 171, 1)).get(0).codes())
                .isNotEmpty()
                .allMatch(code -> Byte.toUnsignedInt(code) == TxValidationCode.NOT_VALIDATED_VALUE);
    }

    @Test
    void tellsWhatTransactionsHaveMadeOfAKey() throws Exception {
        open(SETTINGS);
        append(RECORDED.subList(1, 60));
        ChannelState state = ledger.state();
        ByteString key = ByteString.copyFromUtf8("m0055");

        List<KeyModification> history = state.history(CHAINCODE, key, 10, Long.MAX_VALUE);

        assertThat(history).extracting(KeyModification::version).containsExactly(new Height(52, 0), new Height(50, 0));
        assertThat(history).extracting(next -> next.value().toStringUtf8()).containsExactly("new", "d");
        assertThat(state.history(CHAINCODE, key, 10, 1)).isEqualTo(history.subList(0, 1));
        assertThat(state.range(CHAINCODE, key, ByteString.EMPTY, 10, 1))
                .containsExactly(new KeyedEntry(
                        key, state.get(Space.ofPublic(CHAINCODE), key).orElseThrow()));
    }

    private static List<ClaimedVerdict> verdicts(List<ByteString> blocks) throws Exception {
        List<ClaimedVerdict> verdicts = new ArrayList<>();
        for (ByteString block : blocks) {
            verdicts.add(ClaimedVerdict.of(Block.parseFrom(block)));
        }
        return verdicts;
    }

    private static Block after(Block last, BlockData data) {
        return Block.newBuilder()
                .setHeader(BlockHeader.newBuilder()
                        .setNumber(last.getHeader().getNumber() + 1)
                        .setPreviousHash(BlockHash.ofHeader(last.getHeader()))
                        .setDataHash(Sha256.of(data.getDataList())))
                .setData(data)
                .build();
    }
}
