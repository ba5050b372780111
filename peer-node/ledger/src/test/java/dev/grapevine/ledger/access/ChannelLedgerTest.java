package dev.grapevine.ledger.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelLedgerTest {
    private static final List<Block> RECORDED = RecordedChain.blocks().subList(0, 60);
    private static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), ForkJoinPool.commonPool());

    @TempDir
    Path root;

    private final TestChain chain = new TestChain(RecordedChain.CHANNEL);
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private LedgerDirectory directory;
    private RocksLedger stored;
    private ChannelLedger ledger;

    @BeforeEach
    void open() throws Exception {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(RecordedChain.CHANNEL, RECORDED.get(0).toByteString());
        stored = directory.open(RecordedChain.CHANNEL, loop, SETTINGS);
        ledger = new ChannelLedger(stored, executor);
    }

    @AfterEach
    void close() {
        stored.close();
        directory.close();
        loop.close();
        executor.shutdownNow();
    }

    /** Appends blocks and waits for their verdicts. */
    private void append(int first, int end) throws Exception {
        for (Block block : RECORDED.subList(first, end)) {
            stored.append(chain.signed(block), failure -> {});
        }
        Subscriber<CommittedBlock> blocks = new Subscriber<>();
        ledger.blocks(Height.ofBlock(end - 1), executor).subscribe(blocks);
        blocks.subscription().request(1);
        blocks.next();
        blocks.subscription().cancel();
    }

    @Test
    void countsOfConflictsTakeOneThreadHoweverManyAreRequested() {
        assertThat(ledger.block(0).join()).as("the validated genesis block").isPresent();
        List<Runnable> tasks = new ArrayList<>();
        ChannelLedger shared = new ChannelLedger(stored, tasks::add);

        List<CompletableFuture<?>> counts =
                List.of(shared.conflicts(0, 1), shared.conflicts(0, 2), shared.conflicts(1, 1));

        assertThat(tasks).hasSize(1);
        tasks.get(0).run();
        assertThat(counts).allSatisfy(count -> assertThat(count).isCompleted());
    }

    @Test
    void answersWithKeysAsTheyAreAndWere() throws Exception {
        append(1, 60);

        KeyValue key = ledger.get("kvstore", "m0055").join().orElseThrow();

        assertThat(key.value().toStringUtf8()).isEqualTo("new");
        assertThat(key.version()).isEqualTo(new Height(52, 0));
        assertThat(ledger.range("kvstore", "m0055", "m0055\0", 10).join()).containsExactly(key);
        assertThat(ledger.history("kvstore", "m0055", 10).join())
                .extracting(KeyModification::version)
                .containsExactly(new Height(52, 0), new Height(50, 0));
        assertThat(ledger.get("kvstore", "nothing").join()).isEmpty();
    }

    @Test
    void showsWhatATransactionDid() throws Exception {
        append(1, 60);

        CommittedTransaction transaction =
                ledger.block(52).join().orElseThrow().transactions().get(0);

        assertThat(transaction.isValid()).isTrue();
        assertThat(transaction.creator().organisation()).isEqualTo("Org1MSP");
        assertThat(transaction.creator().certificate()).startsWith("-----BEGIN CERTIFICATE-----");
        assertThat(transaction.chaincode()).isEqualTo("kvstore");
        assertThat(transaction.writes()).contains(new KeyWrite("kvstore", "m0055", ByteString.copyFromUtf8("new")));
        assertThat(ledger.transaction(transaction.id()).join()).contains(transaction);
        assertThat(transaction.timestamp()).isAfter(Instant.EPOCH);
        assertThat(ledger.history("kvstore", "m0055", 1).join())
                .containsExactly(new KeyModification(
                        transaction.place(),
                        transaction.id(),
                        transaction.timestamp(),
                        ByteString.copyFromUtf8("new"),
                        false));
    }

    @Test
    void goesOnBehindTheLastAcknowledgedTransaction() throws Exception {
        append(1, 60);
        List<Height> all = new ArrayList<>();
        Checkpoint checkpoint = Checkpoint.open(root.resolve("checkpoint"), Height.ofBlock(0));
        for (int part = 0; part < 6; part++) {
            Subscriber<CommittedTransaction> subscriber = new Subscriber<>();
            ledger.transactions(checkpoint.next(), executor).subscribe(subscriber);
            subscriber.subscription().request(23);
            for (int index = 0; index < 23; index++) {
                CommittedTransaction next = subscriber.next();
                if (index < 20) {
                    checkpoint.acknowledge(next);
                    all.add(next.place());
                }
            }
            subscriber.subscription().cancel();
            checkpoint = Checkpoint.open(root.resolve("checkpoint"), Height.ofBlock(0));
        }

        List<Height> expected = RECORDED.stream()
                .flatMap(block -> java.util.stream.IntStream.range(
                                0, block.getData().getDataCount())
                        .mapToObj(index -> new Height(block.getHeader().getNumber(), index)))
                .limit(120)
                .toList();
        assertThat(all).isEqualTo(expected);
    }

    @Test
    void deliversNoMoreThanIsAskedForAndEndsWithTheLedger() throws Exception {
        append(1, 10);
        Subscriber<CommittedBlock> subscriber = new Subscriber<>();
        ledger.blocks(Height.ofBlock(8), executor).subscribe(subscriber);

        subscriber.subscription().request(3);
        assertThat(subscriber.next().number()).isEqualTo(8);
        assertThat(subscriber.next().number()).isEqualTo(9);
        append(10, 13);
        assertThat(subscriber.next().number()).isEqualTo(10);
        stored.close();

        assertThat(subscriber.ended.get(10, TimeUnit.SECONDS)).isTrue();
        assertThat(subscriber.elements).isEmpty();
    }

    @Test
    void tellsWhatComesOfATransactionBeforeAndAfterItIsCommitted() throws Exception {
        append(1, 50);
        ByteString codes = ClaimedVerdict.of(RECORDED.get(55)).codes();
        String id = CommittedBlock.of(RECORDED.get(55)).transactions().get(0).id();

        CompletableFuture<TransactionStatus> early = ledger.committed(id);
        append(50, 60);

        TransactionStatus expected = new TransactionStatus(
                Height.ofBlock(55), TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(0))));
        assertThat(early.get(10, TimeUnit.SECONDS)).isEqualTo(expected);
        assertThat(ledger.committed(id).get(10, TimeUnit.SECONDS)).isEqualTo(expected);
        CompletableFuture<TransactionStatus> never = ledger.committed("never");
        stored.close();
        assertThatThrownBy(() -> never.get(10, TimeUnit.SECONDS)).hasMessageContaining("closed");
    }

    @Test
    void aDuplicateThatIsCommittedBeforeTheLookupDoesNotHideTheFirstStatus() throws Exception {
        append(1, 56);
        String id = CommittedBlock.of(RECORDED.get(55)).transactions().get(0).id();
        TransactionStatus first = ledger.committed(id).get(10, TimeUnit.SECONDS);
        Block.Builder again = RECORDED.get(55).toBuilder();
        again.getHeaderBuilder()
                .setNumber(56)
                .setPreviousHash(RECORDED.get(56).getHeader().getPreviousHash());

        AtomicBoolean held = new AtomicBoolean();
        Executor holdsFirstTask = task -> {
            if (held.getAndSet(true)) {
                executor.execute(task);
            }
        };
        CompletableFuture<TransactionStatus> status = new ChannelLedger(stored, holdsFirstTask).committed(id);
        stored.append(chain.signed(again.build()), failure -> {});

        assertThat(status.get(10, TimeUnit.SECONDS)).isEqualTo(first);
    }

    @Test
    void tellsTheStatusOfACommittedTransactionWithoutReadingItsBlock() throws Exception {
        append(1, 40);
        CommittedTransaction expected =
                ledger.block(5).join().orElseThrow().transactions().get(0);
        stored.close();
        try (BlockStore blocks =
                BlockStore.open(RecordedChain.CHANNEL, root.resolve(RecordedChain.CHANNEL + "/chain"))) {
            blocks.write((open, batch) -> batch.delete(open.of(Table.BLOCKS), Keys.number(5)));
            blocks.sync();
        }
        stored = directory.open(RecordedChain.CHANNEL, loop, SETTINGS);

        assertThat(new ChannelLedger(stored, executor).committed(expected.id()).get(60, TimeUnit.SECONDS))
                .isEqualTo(new TransactionStatus(Height.ofBlock(5), expected.code()));
    }

    /** Keeps what it gets. */
    private static final class Subscriber<T> implements Flow.Subscriber<T> {
        final BlockingQueue<T> elements = new LinkedBlockingQueue<>();
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private final CompletableFuture<Flow.Subscription> begun = new CompletableFuture<>();

        Flow.Subscription subscription() throws Exception {
            return begun.get(10, TimeUnit.SECONDS);
        }

        T next() throws InterruptedException {
            T next = elements.poll(10, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("nothing came");
            }
            return next;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            begun.complete(subscription);
        }

        @Override
        public void onNext(T element) {
            elements.add(element);
        }

        @Override
        public void onError(Throwable why) {
            ended.completeExceptionally(why);
        }

        @Override
        public void onComplete() {
            ended.complete(true);
        }
    }
}
