package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.SstFileMetaData;

class SmallTablesTest {
    private static final int FLUSHES = SmallTables.UNMERGED_BLOCK_FILES + 10;

    @AutoClose
    private final ChannelDatabase store;

    SmallTablesTest(@TempDir Path root) {
        store = BlockStore.open(new ChannelId("lab"), root.resolve("chain"));
    }

    private List<SstFileMetaData> files(Table table) {
        return new Footprint(store)
                .levels(table).stream().flatMap(level -> level.files().stream()).toList();
    }

    @Test
    void mergesTheFilesOfManyFlushesButKeepsThoseThatAPruningDeletesFirst() {
        List<Table> tables = List.of(Table.BLOCKS, Table.VERDICTS);
        for (int number = 0; number < FLUSHES; number++) {
            byte[] key = Keys.number(number);
            for (Table table : tables) {
                store.write((open, batch) -> batch.put(open.of(table), key, key));
            }
            store.run(RocksTables::flush);
        }
        // As RocksDB does in the background, this moves the files to the last level without rewriting them.
        tables.forEach(table -> store.run(open -> open.db().compactRange(open.of(table))));
        assertThat(files(Table.VERDICTS)).hasSize(FLUSHES);

        SmallTables.watch(store, () -> true, Runnable::run);
        assertThat(files(Table.VERDICTS)).hasSize(1);
        assertThat(files(Table.BLOCKS)).as("the files of a pruned ledger").hasSize(FLUSHES);
        SmallTables.watch(store, () -> false, Runnable::run);

        assertThat(files(Table.BLOCKS)).hasSize(SmallTables.UNMERGED_BLOCK_FILES + 1);
        for (int number = 0; number < FLUSHES; number++) {
            byte[] key = Keys.number(number);
            tables.forEach(
                    table -> assertThat(store.get(table, key).orElseThrow()).isEqualTo(key));
        }
        long blobs = new Footprint(store).blobBytes();
        try (ManualCompaction compaction = new ManualCompaction(store)) {
            compaction.deleteFilesBelow(1);
        }
        assertThat(new Footprint(store).blobBytes()).isEqualTo(blobs - blobs / FLUSHES);
    }

    @Test
    void looksAgainWhenTheDatabaseHasGrown() {
        List<Runnable> queue = new ArrayList<>();
        SmallTables.watch(store, () -> false, queue::add);
        queue.remove(0).run();

        store.count(ChannelDatabase.GROWTH_BYTES - 1);
        assertThat(queue).isEmpty();
        store.write((open, batch) -> batch.put(open.of(Table.VERDICTS), Keys.number(0), new byte[1]));
        assertThat(queue).hasSize(1);
        store.count(ChannelDatabase.GROWTH_BYTES);
        assertThat(queue).hasSize(1);
    }
}
