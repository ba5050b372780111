package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Call;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.metrics.LedgerMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitterTest {
    private static final ThreadLocal<Boolean> NO_THREADS = new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean parent) {
            throw new OutOfMemoryError("unable to create native thread");
        }
    };

    @TempDir
    Path root;

    private final TestChain blocks = new TestChain();
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final CompletableFuture<Thread> syncing = new CompletableFuture<>();

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void nobodySeesABlockUntilItsSyncHasEnded() throws Exception {
        CompletableFuture<Boolean> disk = new CompletableFuture<>();
        try (RocksLedger ledger = open("held", () -> {
            syncing.complete(Thread.currentThread());
            disk.join();
        })) {
            CompletableFuture<Boolean> committed = append(ledger);
            try {
                syncing.get();
                assertThat(ledger.chain().height()).isOne();
                assertThat(ledger.chain().block(1)).isEmpty();
                assertThat(ledger.validatedHeight()).isOne();
                assertThat(committed).isNotDone();
            } finally {
                disk.complete(true);
            }
            assertThat(committed.get()).isTrue();
            assertThat(ledger.chain().height()).isEqualTo(2);
            assertThat(ledger.validatedHeight()).isEqualTo(2);
            assertThat(ledger.settledHeight()).isEqualTo(2);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void anIdleChannelGivesUpItsThreadAndStillCommits() throws Exception {
        try (RocksLedger ledger = open("idle", () -> syncing.complete(Thread.currentThread()))) {
            assertThat(append(ledger).get()).isTrue();

            syncing.get().join(60_000);

            assertThat(syncing.get().isAlive()).isFalse();
            assertThat(ledger.activity()).contains("waiting for blocks");
            assertThat(append(ledger).get()).isTrue();
        }
    }

    @Test
    void aHangingSyncHoldsUpNoOtherLedger() throws Exception {
        CompletableFuture<Boolean> disk = new CompletableFuture<>();
        Runnable hang = () -> {
            syncing.complete(Thread.currentThread());
            disk.join();
        };
        try (RocksLedger hanging = open("hanging", hang);
                RocksLedger other = open("other", () -> {})) {
            CompletableFuture<Boolean> late = append(hanging);
            try {
                String thread = syncing.get().getName();
                assertThat(append(other).get()).isTrue();
                assertThat(hanging.activity().orElseThrow()).contains("syncing", thread);
            } finally {
                disk.complete(true);
            }
            assertThat(late.get()).isTrue();
        }
    }

    @Test
    void noOtherThreadCarriesOnAfterAnError() throws Exception {
        AtomicInteger syncs = new AtomicInteger();
        Runnable die = () -> {
            syncs.incrementAndGet();
            syncing.complete(Thread.currentThread());
            Thread.currentThread().setUncaughtExceptionHandler((thread, expected) -> {});
            throw new StackOverflowError();
        };
        try (RocksLedger ledger = open("dying", die)) {
            var first = blocks.after(1, ledger.lastHash(), 1000);
            ledger.append(first, failure -> {});
            syncing.get().join();
            ledger.append(blocks.after(2, first.headerHash(), 1000), failure -> {});
        }

        assertThat(syncs).hasValue(1);
    }

    @Test
    void aBlockWaitsUntilAThreadCanBeCreated() throws Exception {
        try (RocksLedger ledger = open("limited", () -> {})) {
            assertThat(appendWithoutThreads(ledger).get(20, TimeUnit.SECONDS)).isTrue();
            assertThat(append(ledger).get()).isTrue();
        }
    }

    @Test
    void closingWritesABlockThatHasFoundNoThread() throws Exception {
        CompletableFuture<Boolean> committed;
        try (RocksLedger ledger = open("limited", () -> {})) {
            committed = appendWithoutThreads(ledger);
        }

        assertThat(committed.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aWriteThatFailsWhileTheLedgerOpensIsRecoveredWithoutABlock() throws Exception {
        open("full", () -> {}).close();
        Path directory = root.resolve("full");
        BlockStore store = BlockStore.open(
                TestChain.CHANNEL, ChannelFolders.open(directory).of(TestChain.CHANNEL));
        assertThatThrownBy(() -> store.writeFiles(tables -> {
                    throw new UncheckedIOException(new IOException("No space left on device"));
                }))
                .isInstanceOf(UncheckedIOException.class);

        try (RocksLedger ledger = TestLedgers.withSync(directory, store, () -> {}, loop)) {
            DocumentLedger.await(() -> store.writeFailure().isEmpty());

            assertThat(append(ledger).get()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"1000, 2", "9000000, 3"})
    void theBlocksThatQueueDuringASyncShareTheNextOneUpTo16MiB(int bytes, int expectedSyncs) throws Exception {
        CompletableFuture<Boolean> disk = new CompletableFuture<>();
        AtomicInteger syncs = new AtomicInteger();
        try (RocksLedger ledger = open("grouped", () -> {
            syncs.incrementAndGet();
            syncing.complete(Thread.currentThread());
            disk.join();
        })) {
            try {
                ByteString previous = ledger.lastHash();
                for (int number = 1; number <= 4; number++) {
                    var block = blocks.after(number, previous, bytes);
                    previous = block.headerHash();
                    ledger.append(block, failure -> {});
                    syncing.get();
                }
            } finally {
                disk.complete(true);
            }
        }

        assertThat(syncs).hasValue(expectedSyncs);
    }

    @Test
    void aFailedSyncFailsItsBlockAndMakesTheLedgerUnwritable() throws Exception {
        try (RocksLedger ledger = open("failing", () -> {
            throw new IllegalStateException("the disk is gone");
        })) {
            assertThat(append(ledger).get()).isFalse();

            assertThat(ledger.chain().height()).isOne();
            assertThat(ledger.conditions().has(Condition.UNWRITABLE)).isTrue();
        }
    }

    @Test
    void aBlockThatHasReachedTheDiskDespiteAnErrorIsNotWrittenTwice() throws Exception {
        open("doubtful", () -> {}).close();
        Path directory = root.resolve("doubtful");
        BlockStore store = BlockStore.open(
                TestChain.CHANNEL, ChannelFolders.open(directory).of(TestChain.CHANNEL));
        Runnable failsOnce = () -> {
            store.sync();
            if (syncing.complete(Thread.currentThread())) {
                throw new UncheckedIOException(new IOException("Input/output error"));
            }
        };
        try (RocksLedger ledger = TestLedgers.withSync(directory, store, failsOnce, loop)) {
            var block = blocks.after(1, ledger.lastHash(), 1000);
            assertThat(append(ledger, block).get()).isFalse();

            // Other content would show a second write.
            assertThat(append(ledger, blocks.after(1, block.previousHash(), 2000))
                            .get())
                    .isTrue();

            assertThat(ledger.chain().info().currentHash()).isEqualTo(block.headerHash());
            assertThat(ledger.settledHeight()).isEqualTo(2);
        }
    }

    @Test
    void aBlockBehindAFullQueueIsRefused() throws Exception {
        CompletableFuture<Boolean> disk = new CompletableFuture<>();
        try (RocksLedger ledger = open("queued", () -> {
            syncing.complete(Thread.currentThread());
            disk.join();
        })) {
            var block = blocks.after(1, ledger.lastHash(), 10);
            try {
                for (int queued = 0; queued <= Committer.MAX_QUEUED; queued++) {
                    ledger.append(block, failure -> {});
                    syncing.get();
                }

                assertThat(append(ledger, block).get(20, TimeUnit.SECONDS)).isFalse();
            } finally {
                disk.complete(true);
            }
        }
    }

    @Test
    void aCommitIsCountedAndTimed() throws Exception {
        open("measured", () -> {}).close();
        RecordingMeters meters = new RecordingMeters();
        try (LedgerDirectory directory = LedgerDirectory.open(root.resolve("measured"), meters);
                RocksLedger ledger = TestLedgers.open(directory, loop)) {
            var block = blocks.after(1, ledger.lastHash(), 1000);

            assertThat(append(ledger, block).get()).isTrue();

            assertThat(meters.value(LedgerMetrics.LEDGER_WAL_SYNCS.name())).isOne();
            assertThat(meters.value(LedgerMetrics.LEDGER_APPENDED_BYTES.name()))
                    .isEqualTo(block.bytes().size());
            assertThat(meters.value(LedgerMetrics.LEDGER_BLOCK_PROCESSING_TIME.name()))
                    .isOne();
            assertThat(meters.value(LedgerMetrics.LEDGER_BLOCKSTORAGE_COMMIT_TIME.name()))
                    .isOne();
        }
    }

    /** Each thread that the caller creates fails as it does at the system's limit. */
    private CompletableFuture<Boolean> appendWithoutThreads(RocksLedger ledger) {
        NO_THREADS.set(true);
        try {
            return append(ledger);
        } finally {
            NO_THREADS.remove();
        }
    }

    /** The genesis block is validated beforehand, so that each sync belongs to an appended block. */
    private RocksLedger open(String name, Runnable sync) throws IOException {
        try (LedgerDirectory directory = LedgerDirectory.open(root.resolve(name), Meters.NONE)) {
            directory.create(TestChain.CHANNEL, TestChain.genesis());
            TestLedgers.open(directory, loop).close();
        }
        return TestLedgers.withSync(root.resolve(name), sync, loop);
    }

    private CompletableFuture<Boolean> append(RocksLedger ledger) {
        return append(ledger, blocks.after(ledger.height(), ledger.lastHash(), 1000));
    }

    private CompletableFuture<Boolean> append(RocksLedger ledger, VerifiedBlock block) {
        CompletableFuture<Boolean> committed = new CompletableFuture<>();
        Call.<Boolean>make(
                loop::execute,
                answer -> ledger.append(block, failure -> answer.accept(true, failure)),
                (done, failure) -> committed.complete(failure == null));
        return committed;
    }
}
