package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.TestChain;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** RocksDB writes records of every shape around a switch of the WAL. The writes are numbered rows of the state. */
@Tag("slow")
class LogSequenceTest {
    private static final int BLOCK = LogFile.BLOCK;
    private static final int VALUE_BYTES = 500;

    /** A record's first fragment then holds five of the twelve bytes with its sequence number and count. */
    private static final int SPLITTING = LogFile.HEADER + 5;

    @TempDir
    Path root;

    private Path live;
    private BlockStore store;
    private long rows;

    @BeforeEach
    void open() throws IOException {
        live = Files.createDirectories(root.resolve("live/chain"));
        store = BlockStore.open(TestChain.CHANNEL, live);
        store.run(open -> open.db().pauseBackgroundWork());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(int bytes) {
        byte[] key = Keys.number(rows++);
        store.write((open, batch) -> batch.put(open.of(Table.STATE), key, new byte[bytes]));
    }

    private long logSize() throws IOException {
        store.run(open -> open.db().flushWal(false));
        List<Path> logs = UnsyncedLogs.in(live);
        return Files.size(logs.get(logs.size() - 1));
    }

    /** Writes three rows, which leave so many bytes of the WAL's first block. */
    private void fillBlock(int left) throws IOException {
        write(BLOCK * 2 / 3);
        long before = logSize();
        write(VALUE_BYTES);
        long overhead = logSize() - before - VALUE_BYTES;
        write((int) (BLOCK - left - logSize() - overhead));
        assertThat(logSize()).isEqualTo(BLOCK - left);
    }

    private void switchLog() {
        store.run(open -> open.writeTables(false));
    }

    /** Copies the files as they are now, and returns the database of the copy. */
    private Path cutPower(String name) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("live"))) {
            for (Path file : files.toList()) {
                Files.copy(file, root.resolve(name).resolve(root.resolve("live").relativize(file)));
            }
        }
        Path copy = root.resolve(name).resolve("chain");
        assertThat(UnsyncedLogs.in(copy)).hasSize(2);
        return copy;
    }

    private static RandomAccessFile firstLog(Path database) throws IOException {
        return new RandomAccessFile(UnsyncedLogs.in(database).get(0).toFile(), "rw");
    }

    private void assertRecovers(Path database, long expected) {
        try (BlockStore recovered = BlockStore.open(TestChain.CHANNEL, database)) {
            assertThat(LongStream.range(0, rows)
                            .filter(row ->
                                    recovered.get(Table.STATE, Keys.number(row)).isPresent()))
                    .containsExactlyElementsOf(
                            LongStream.range(0, expected).boxed().toList());
        }
    }

    /** The file with the height is not synced, so a power cut may leave it empty. */
    private void assertRecoversAllWithAndWithoutTheHeight() throws IOException {
        store.sync();
        Path unmarked = cutPower("unmarked");
        Files.write(LedgerFile.HEIGHT.beside(unmarked), new byte[0]);

        assertRecovers(unmarked, rows);
        assertRecovers(cutPower("marked"), rows);
    }

    static IntStream bytesLeft() {
        return IntStream.rangeClosed(0, 19);
    }

    @ParameterizedTest
    @MethodSource("bytesLeft")
    void theLastRecordOfALogMayBeginAnywhereInABlock(int left) throws IOException {
        fillBlock(left);
        write(VALUE_BYTES);
        switchLog();
        write(VALUE_BYTES);

        assertRecoversAllWithAndWithoutTheHeight();
    }

    @ParameterizedTest
    @CsvSource({
        "empty, 12",
        "empty, 1000",
        "log data, 12",
        "log data, 1000",
        "several writes, 12",
        "several writes, 1000",
        "four blocks, 12",
        "four blocks, 1000"
    })
    void anyKindOfBatchMayEndALogAndBeginTheNext(String kind, int left) throws IOException {
        fillBlock(left);
        writeBatch(kind);
        switchLog();
        writeBatch(kind);
        write(VALUE_BYTES);

        assertRecoversAllWithAndWithoutTheHeight();
    }

    private void writeBatch(String kind) {
        switch (kind) {
            case "empty" -> store.write((open, batch) -> {});
            case "log data" -> store.write((open, batch) -> batch.putLogData(new byte[VALUE_BYTES]));
            case "four blocks" -> write(BLOCK * 5 / 2);
            default ->
                store.write((open, batch) -> {
                    batch.put(open.of(Table.STATE), Keys.number(rows++), new byte[VALUE_BYTES]);
                    batch.putLogData(new byte[1]);
                    batch.delete(open.of(Table.HISTORY), Keys.number(0));
                    batch.deleteRange(open.of(Table.HISTORY), Keys.number(1), Keys.number(9));
                });
        }
    }

    /** The fourth row begins at the end of the first block and ends in the fourth, and the fifth row is in the next WAL. */
    private Path cutPowerAfterALongRecord() throws IOException {
        fillBlock(SPLITTING);
        store.sync();
        write(BLOCK * 5 / 2);
        switchLog();
        write(VALUE_BYTES);
        logSize();
        return cutPower("cut");
    }

    @ParameterizedTest
    @ValueSource(ints = {BLOCK - SPLITTING, BLOCK - 1, BLOCK, BLOCK + 10, 2 * BLOCK, 3 * BLOCK, 3 * BLOCK + 100})
    void aTornLastRecordCostsTheNextLog(int length) throws IOException {
        Path cut = cutPowerAfterALongRecord();

        try (RandomAccessFile first = firstLog(cut)) {
            first.setLength(length);
        }

        assertRecovers(cut, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {BLOCK - SPLITTING, BLOCK, 2 * BLOCK, 3 * BLOCK})
    void aLostFragmentOfTheLastRecordCostsTheNextLog(int offset) throws IOException {
        Path cut = cutPowerAfterALongRecord();

        try (RandomAccessFile first = firstLog(cut)) {
            first.seek(offset);
            first.write(new byte[SPLITTING]);
        }

        assertRecovers(cut, 3);
    }

    /** The gap has to be seen before RocksDB opens the database, which would delete the record that a repair needs. */
    @ParameterizedTest
    @ValueSource(ints = {LogFile.HEADER, SPLITTING})
    void aRecordWithASplitHeaderShowsTheGapBeforeIt(int left) throws IOException, RocksDBException {
        fillBlock(left);
        long last = store.use(open -> open.db().getLatestSequenceNumber());
        write(VALUE_BYTES);
        switchLog();
        store.sync();
        Path cut = cutPower("cut");

        try (RandomAccessFile first = firstLog(cut)) {
            first.seek(BLOCK - 100);
            first.write(1);
        }

        assertThat(UnsyncedLogs.cutBelow(cut, last + 1))
                .contains(UnsyncedLogs.in(cut).get(0));
    }

    /** A client may store the files of another database, whose records have valid checksums and low sequence numbers. */
    @Test
    void recordsInsideATornValueAreNoSyncedWrites() throws IOException {
        write(VALUE_BYTES);
        switchLog();
        write(VALUE_BYTES);
        store.sync();
        long synced = logSize();
        byte[] batch = ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(1)
                .putInt(1)
                .array();
        byte[] value =
                Bytes.concat(Collections.nCopies(500, LogFile.frame(batch, 0)).toArray(byte[][]::new));
        byte[] key = Keys.number(rows++);
        store.write((open, writes) -> writes.put(open.of(Table.STATE), key, value));
        logSize();
        Path cut = cutPower("cut");

        try (RandomAccessFile last =
                new RandomAccessFile(UnsyncedLogs.in(cut).get(1).toFile(), "rw")) {
            last.setLength(synced + value.length / 2);
        }

        assertRecovers(cut, 2);
    }
}
