package dev.grapevine.migration.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.migration.takeover.LevelDbFiles.Entry;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a database that a Go peer has written, with one table of several blocks and one log. */
class LevelDbFilesTest {
    private static final long LARGER_THAN_ANY_ARRAY = 1L << 31;

    private final List<IOException> damage = new ArrayList<>();
    private Path database;
    private Path table;
    private List<Entry> all;

    @BeforeEach
    void unpack(@TempDir Path folder) throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", folder);
        database = folder.resolve("ledgersData/pvtdataStore");
        table = database.resolve("000004.ldb");
        all = read(ByteString.EMPTY, DamageHandler.FAIL);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5000})
    void theTableOfAnInterruptedCompactionIsSkipped(int bytes) throws IOException {
        byte[] begun = new byte[bytes];
        Arrays.fill(begun, (byte) 7);
        Files.write(database.resolve("000009.ldb"), begun);

        assertThat(read(ByteString.EMPTY, DamageHandler.FAIL)).isEqualTo(all);
    }

    @Test
    @Tag("full")
    void filesAreNotReadWhole() throws IOException {
        byte[] bytes = Files.readAllBytes(table);
        overwrite(table, LARGER_THAN_ANY_ARRAY, Arrays.copyOfRange(bytes, bytes.length - 48, bytes.length));
        overwrite(database.resolve("000007.log"), LARGER_THAN_ANY_ARRAY, new byte[1]);

        assertThat(read(ByteString.EMPTY, DamageHandler.FAIL)).isEqualTo(all);
    }

    @Test
    void aPrefixSelectsItsEntriesFromAnyBlock() throws IOException {
        for (Entry entry : all) {
            for (int length : List.of(entry.key().size() / 2, entry.key().size())) {
                ByteString prefix = entry.key().substring(0, length);
                assertThat(read(prefix, DamageHandler.FAIL))
                        .isEqualTo(all.stream()
                                .filter(other -> other.key().startsWith(prefix))
                                .toList());
            }
        }
    }

    @Test
    void aMalformedBatchOrRowCostsOnlyItself() throws IOException {
        GoPeerFolder goPeer = new GoPeerFolder(database.resolve("../.."));
        List<ByteString> intact = new ArrayList<>();
        goPeer.readCommittedSets(new ChannelId("lab"), (id, set) -> intact.add(set), DamageHandler.FAIL);
        LevelDbLog.write(database, Map.of(ByteString.copyFromUtf8("lab\0\2"), ByteString.EMPTY));
        Files.write(database.resolve("000002.log"), LogFile.frame(new byte[3], 0));

        List<ByteString> read = new ArrayList<>();
        goPeer.readCommittedSets(new ChannelId("lab"), (id, set) -> read.add(set), damage::add);

        assertThat(read).isNotEmpty().isEqualTo(intact);
        assertThat(damage).hasSize(2).allMatch(found -> String.valueOf(found).endsWith("has a malformed record"));
    }

    @Test
    void aDamagedBlockOfATableCostsOnlyItsEntries() throws IOException {
        overwrite(table, 10, new byte[8]);

        List<Entry> rest = read(ByteString.EMPTY, damage::add);

        assertThat(rest)
                .hasSizeBetween(10, all.size() - 1)
                .isEqualTo(all.subList(all.size() - rest.size(), all.size()));
        assertThat(damage).singleElement().asString().contains("000004.ldb is damaged at byte 0");
        assertThat(read(rest.get(5).key(), DamageHandler.FAIL)).contains(rest.get(5));
        assertThatThrownBy(() -> read(ByteString.EMPTY, DamageHandler.FAIL)).hasMessageContaining("is damaged");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 48, 60})
    void aDamagedFooterOrIndexIsReported(int beforeEnd) throws IOException {
        overwrite(
                table,
                Files.size(table) - beforeEnd,
                ByteString.fromHex("ff".repeat(8)).toByteArray());

        assertThat(read(ByteString.EMPTY, damage::add)).isEqualTo(all.subList(all.size() - 2, all.size()));
        assertThat(damage).singleElement().asString().contains("000004.ldb", "damaged");
    }

    @Test
    void aFailedReadIsNoDamage() throws IOException {
        // The footer is moved away from the blocks, so that these are not in the buffer when the file is closed.
        byte[] bytes = Files.readAllBytes(table);
        overwrite(table, (1 << 20) + 100, Arrays.copyOfRange(bytes, bytes.length - 48, bytes.length));
        LevelDbTable failing = new LevelDbTable(table);
        assertThat(failing.hasFooter()).isTrue();
        failing.close();

        assertThatThrownBy(() -> failing.read(ByteString.EMPTY, entry -> {}, damage::add))
                .isInstanceOf(ClosedChannelException.class);
        assertThat(damage).isEmpty();
    }

    @Test
    void aFailedReadOfALogIsNoDamage() throws IOException {
        Files.createDirectories(database.resolve("000009.log/entry"));

        assertThatThrownBy(() -> read(ByteString.EMPTY, damage::add)).isInstanceOf(IOException.class);
        assertThat(damage).isEmpty();
    }

    @Test
    void aLogIsReadBeyondDamageAndMayHaveATornEnd() throws IOException {
        ByteString prefix = ByteString.copyFromUtf8("added");
        try (AddedLog log = new AddedLog(database)) {
            for (int number = 0; number < 4; number++) {
                log.add(Map.of(ByteString.copyFromUtf8("added" + number), ByteString.copyFrom(new byte[40_000])));
            }
            log.commit();
        }
        Path log = database.resolve("000009.log");
        overwrite(log, LogFile.BLOCK + 10_000, new byte[] {1});
        overwrite(log, Files.size(log) - 1, new byte[] {1});

        assertThat(read(prefix, damage::add))
                .extracting(entry -> entry.key().toStringUtf8())
                .containsExactly("added0", "added2");
        assertThat(damage).singleElement().asString().contains("000009.log is damaged at byte 400");
    }

    private static void overwrite(Path path, long offset, byte[] bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            file.write(bytes);
        }
    }

    private List<Entry> read(ByteString prefix, DamageHandler handler) throws IOException {
        List<Entry> entries = new ArrayList<>();
        LevelDbFiles.read(database, prefix, entries::add, handler);
        return entries;
    }
}
