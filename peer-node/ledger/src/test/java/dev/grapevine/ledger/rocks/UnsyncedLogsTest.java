package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.TestChain;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.MutableColumnFamilyOptions;

/** A power cut finds several WALs, and the kernel has written back any part of each. The writes are numbered rows of the state. */
class UnsyncedLogsTest {
    private static final int ROWS_PER_LOG = 2;
    private static final int VALUE_BYTES = 100;

    @TempDir
    Path root;

    private Path live;
    private Path cut;
    private BlockStore store;
    private long rows;

    @BeforeEach
    void open() throws IOException {
        live = Files.createDirectories(root.resolve("live/chain"));
        cut = root.resolve("cut/chain");
        store = BlockStore.open(TestChain.CHANNEL, live);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write() {
        for (int i = 0; i < ROWS_PER_LOG; i++) {
            byte[] key = Keys.number(rows++);
            store.write((open, batch) -> batch.put(open.of(Table.STATE), key, new byte[VALUE_BYTES]));
        }
        store.run(open -> open.db().flushWal(false));
    }

    /** Fills three WALs, and lets no flush finish. */
    private void writeThreeLogs() {
        store.run(open -> {
            open.db()
                    .setOptions(
                            open.of(Table.STATE),
                            MutableColumnFamilyOptions.builder()
                                    .setMaxWriteBufferNumber(8)
                                    .build());
            open.db().pauseBackgroundWork();
        });
        write();
        for (int i = 0; i < 2; i++) {
            store.run(open -> open.writeTables(false));
            write();
        }
    }

    /** Copies the files as they are now, and returns the WALs of the copy. */
    private List<Path> cutPower() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("live"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file, root.resolve("cut").resolve(root.resolve("live").relativize(file)));
            }
        }
        return UnsyncedLogs.in(cut);
    }

    private static void keep(Path log, double records) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength((long) (file.length() * records / ROWS_PER_LOG));
        }
    }

    private void assertRecovers(long expected) {
        try (BlockStore recovered = BlockStore.open(TestChain.CHANNEL, cut)) {
            assertThat(LongStream.range(0, rows)
                            .filter(row ->
                                    recovered.get(Table.STATE, Keys.number(row)).isPresent()))
                    .containsExactlyElementsOf(
                            LongStream.range(0, expected).boxed().toList());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2, 2, 2, 6",
        "2, 2, 1, 5",
        "2, 1, 2, 3",
        "2, 1.5, 2, 3",
        "2, 0, 2, 2",
        "1, 2, 2, 1",
        "0, 2, 2, 0",
        "0, 0, 2, 0"
    })
    void recoversNoWriteThatFollowsALostOne(double first, double second, double third, long prefix) throws IOException {
        write();
        store.sync();
        store.run(RocksTables::flush);
        writeThreeLogs();
        List<Path> logs = cutPower();
        assertThat(logs).hasSize(3);

        keep(logs.get(0), first);
        keep(logs.get(1), second);
        keep(logs.get(2), third);

        assertRecovers(ROWS_PER_LOG + prefix);
    }

    @Test
    void recoversNoWriteThatFollowsALogWhoseNameIsLost() throws IOException {
        writeThreeLogs();

        Files.delete(cutPower().get(1));

        assertRecovers(ROWS_PER_LOG);
    }

    /** Nobody syncs the deletion of a WAL whose writes are in tables, and RocksDB deletes such files in any order. */
    @ParameterizedTest
    @ValueSource(strings = {"whole", "empty", "torn", "zeros"})
    void anObsoleteLogThatReturnsCostsNoSyncedWrite(String content) throws IOException {
        write();
        Path obsolete = UnsyncedLogs.in(live).get(0);
        byte[] bytes = Files.readAllBytes(obsolete);
        store.reopen();
        write();
        store.reopen();
        write();
        store.sync();
        cutPower();

        Path returned = Files.write(
                cut.resolve(obsolete.getFileName()), content.equals("zeros") ? new byte[bytes.length] : bytes);
        keep(returned, content.equals("empty") ? 0 : content.equals("torn") ? 1.5 : 2);

        assertRecovers(rows);
    }

    @Test
    void recoversAllOfSeveralSyncedLogs() throws IOException {
        writeThreeLogs();
        store.sync();

        assertThat(cutPower()).hasSize(3);

        assertRecovers(rows);
    }

    @Test
    void readsTheChannelOfALedgerWithSeveralSyncedLogs() throws Exception {
        writeThreeLogs();
        store.sync();
        cutPower();

        assertThat(new LedgerName(root.resolve("cut")).ofFirstBlock()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aGapAmongSyncedWritesIsDamageAndTheLogsStayForARepair(int records) throws IOException {
        writeThreeLogs();
        store.sync();
        List<Path> logs = cutPower();
        keep(logs.get(0), records);
        List<Long> sizes = sizes(logs);

        assertThatThrownBy(() -> BlockStore.open(TestChain.CHANNEL, cut)).hasMessageContaining("is damaged");

        assertThat(sizes(logs)).isEqualTo(sizes);
    }

    private static List<Long> sizes(List<Path> files) throws IOException {
        List<Long> sizes = new ArrayList<>();
        for (Path file : files) {
            sizes.add(Files.size(file));
        }
        return sizes;
    }
}
