package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.lifecycle.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDBException;

/** Linux lets every write to /dev/null succeed and every sync of it fail, like a volume whose thin pool is full. */
@EnabledOnOs(OS.LINUX)
class FailingDiskTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path root;

    private final AtomicInteger reports = new AtomicInteger();
    private BlockStore store;

    @BeforeEach
    void open() throws IOException {
        store = BlockStore.open(TestChain.CHANNEL, Files.createDirectory(root.resolve("chain")));
        store.onWriteFailure(reports::incrementAndGet);
        store.write((open, batch) -> batch.put(open.of(Table.STATE), KEY, KEY));
        store.sync();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void failNextTrial() throws IOException {
        Files.createSymbolicLink(LedgerFile.TRIAL.in(root), Path.of("/dev/null"));
    }

    private void failRead() {
        assertThatThrownBy(() -> store.run(open -> {
                    throw new RocksDBException("While pread offset 0 len 9: 000012.sst: Input/output error");
                }))
                .hasMessageContaining("Input/output error");
    }

    @Test
    void aFailedReadOnAFailingDiskIsReportedOnceAndEndsWithAReopening() throws IOException {
        failNextTrial();

        failRead();
        failRead();

        assertThat(reports).hasValue(1);
        assertThat(store.writeFailure()).isPresent();
        assertThat(store.get(Table.STATE, KEY)).isPresent();
        store.reopen();
        assertThat(store.writeFailure()).isEmpty();
    }

    @Test
    void aFailedReadOnAWorkingDiskFailsOnlyItsCaller() {
        failRead();

        assertThat(store.writeFailure()).isEmpty();
        assertThat(LedgerFile.TRIAL.in(root)).doesNotExist();
    }

    /** Moves the row into a table file, which RocksDB does not keep open. */
    private Path coldTable() throws IOException {
        // RocksDB reserves ten files for other uses.
        store.run(open -> open.db()
                .setDBOptions(MutableDBOptions.builder().setMaxOpenFiles(10).build()));
        store.run(RocksTables::flush);
        return FileLookup.entries(store.directory()).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anUnreadableTableOnAWritableDiskIsReportedUntilItCanBeReadAgain() throws IOException {
        Path table = coldTable();
        byte[] recent = {2};
        store.write((open, batch) -> batch.put(open.of(Table.STATE), recent, recent));
        store.sync();
        Path aside = Files.move(table, root.resolve("aside"));
        // Not even root can open a link to itself.
        Files.createSymbolicLink(table, table);

        assertThatThrownBy(() -> store.get(Table.STATE, KEY)).hasMessageContaining(table.toString());

        assertThat(reports).hasValue(1);
        assertThatThrownBy(store::reopen).hasMessageContaining(table.toString());
        assertThat(store.writeFailure()).isPresent();
        assertThat(store.get(Table.STATE, recent)).isPresent();

        Files.delete(table);
        Files.move(aside, table);
        store.reopen();

        assertThat(store.writeFailure()).isEmpty();
        assertThat(store.get(Table.STATE, KEY)).isPresent();
        assertThat(store.conditions().has(Condition.DAMAGED)).isFalse();
    }

    @Test
    void aTableThatCanBeReadAtTheSecondAttemptFailsOnlyItsCaller() throws IOException {
        Path table = coldTable();

        assertThatThrownBy(() -> store.run(open -> {
                    throw new RocksDBException("While open a file for random read: " + table + ": Input/output error");
                }))
                .hasMessageContaining("Input/output error");

        assertThat(store.writeFailure()).isEmpty();
    }

    @Test
    void anInterruptedReaderDoesNotBlameTheDisk() {
        Thread.currentThread().interrupt();
        try {
            failRead();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(store.writeFailure()).isEmpty();
    }

    @Test
    void aFailedCopyOnAFailingDiskIsReported() throws IOException {
        failNextTrial();
        Path blocked = Files.createFile(root.resolve("snapshots")).resolve("1/chain");

        assertThatThrownBy(() -> store.copyTo(blocked)).isInstanceOf(UncheckedIOException.class);

        assertThat(store.writeFailure()).isPresent();
    }

    @Test
    void readersKeepTheirDatabaseWhileSyncsFail() throws IOException {
        RocksTables before = store.use(open -> open);
        failNextTrial();

        assertThatThrownBy(store::reopen).hasMessageContaining("check the health of its disk");

        assertThat(store.<RocksTables>use(open -> open)).isSameAs(before);
    }

    @Test
    void noSyncSucceedsBetweenAFailedOneAndTheReopening() throws IOException {
        Path mark = LedgerFile.HEIGHT.in(root);
        Files.delete(mark);
        Files.createSymbolicLink(mark, Path.of("/dev/full"));
        assertThatThrownBy(store::sync).hasMessageContaining("No space left");
        Files.delete(mark);

        assertThatThrownBy(store::sync).hasMessageContaining("No space left");
        assertThatThrownBy(store.laterSync()::run).hasMessageContaining("No space left");

        store.reopen();
        store.sync();
    }
}
