package dev.grapevine.ledger.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompressionType;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;
import org.rocksdb.TableProperties;

class TableUpgradeTest {
    private static final int ROWS = 3000;

    @TempDir
    private Path root;

    /** RocksDB's defaults give a file one whole index, as the options of earlier versions did. */
    private void addEarlierFile(RocksTables open, long firstKey) throws RocksDBException {
        String file = root.resolve(firstKey + ".sst").toString();
        try (Options options = new Options().setCompressionType(CompressionType.NO_COMPRESSION);
                EnvOptions environment = new EnvOptions();
                SstFileWriter writer = new SstFileWriter(environment, options);
                IngestExternalFileOptions ingestion = new IngestExternalFileOptions()) {
            writer.open(file);
            for (long key = firstKey; key < firstKey + ROWS; key++) {
                writer.put(Keys.number(key), new byte[500]);
            }
            writer.finish();
            open.db().ingestExternalFile(open.of(Table.IDS), List.of(file), ingestion);
        }
    }

    private static List<TableProperties> files(BlockStore store) {
        return List.copyOf(store.use(open -> open.db().getPropertiesOfAllTables(open.of(Table.IDS)))
                .values());
    }

    @Test
    void aFileThatCannotBeOpenedIsRewrittenAtALaterStart() throws IOException {
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), root.resolve("chain"))) {
            store.run(open -> addEarlierFile(open, 0));
            Path file = Path.of(store.directory()
                    + store.use(open -> open.db().getLiveFilesMetaData()).get(0).fileName());
            Path aside = Files.move(file, root.resolve("aside"));

            new TableUpgrade(store).run();
            Files.move(aside, file);
            new TableUpgrade(store).run();

            assertThat(files(store)).singleElement().matches(table -> table.getIndexPartitions() > 0);
        }
    }

    @Test
    void aDamagedLedgerIsLeftAlone() {
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), root.resolve("chain"))) {
            store.run(open -> addEarlierFile(open, 0));
            store.markDamaged("a bad page");

            new TableUpgrade(store).run();

            assertThat(files(store)).map(TableProperties::getIndexPartitions).containsExactly(0L);
            assertThat(store.get(Table.NOTES, TableUpgrade.DONE)).isEmpty();
        }
    }

    @Test
    void rewritesEachFileOfAnEarlierVersionWithItsRowsAndWithoutCompression() {
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), root.resolve("chain"))) {
            store.run(open -> addEarlierFile(open, 0));
            store.run(open -> addEarlierFile(open, ROWS));
            assertThat(files(store)).map(TableProperties::getIndexPartitions).containsExactly(0L, 0L);

            new TableUpgrade(store).run();

            assertThat(files(store)).hasSize(2).allSatisfy(file -> {
                assertThat(file.getIndexPartitions()).isPositive();
                assertThat(file.getFilterSize()).isPositive();
                assertThat(file.getNumEntries()).isEqualTo(ROWS);
                assertThat(file.getDataSize()).isGreaterThan(ROWS * 500L);
            });
            assertThat(store.get(Table.NOTES, TableUpgrade.DONE)).isPresent();
        }
    }
}
