package dev.grapevine.ledger.upgrade;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.ledger.rocks.SmallTables;
import dev.grapevine.ledger.rocks.Table;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.LevelMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.SstFileReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites the table files of earlier versions, which have one whole index and filter each, and which RocksDB might never compact by itself. It
 * takes one file at a time, so it needs little space, and ends when the database is closed.
 */
public final class TableUpgrade implements Runnable {
    /** This row says that no file is left, so that later starts need not look into all of them. */
    static final byte[] DONE = "tables-partitioned".getBytes(StandardCharsets.UTF_8);

    private static final Logger LOG = LoggerFactory.getLogger(TableUpgrade.class);

    /** The index and the filter of a smaller file are about as small as a few partitions. */
    private static final long MIN_FILE_BYTES = 1 << 20;

    /** The blocks have only their numbers in table files, and the private indexes have a single level. */
    private static final Set<Table> TABLES = EnumSet.complementOf(EnumSet.of(Table.BLOCKS, Table.PRIVATE_INDEXES));

    private final ChannelDatabase database;

    private record TableFile(Table table, int level, SstFileMetaData file) {}

    public TableUpgrade(ChannelDatabase database) {
        this.database = database;
    }

    @Override
    public void run() {
        try {
            if (database.get(Table.NOTES, DONE).isEmpty()) {
                upgrade();
            }
        } catch (RuntimeException e) {
            database.ifOpen(open -> LOG.warn(
                    "The upgrade of table files resumes at the next start: directory={} reason={}",
                    database.directory(),
                    Printable.reason(e)));
        }
    }

    private void upgrade() {
        List<TableFile> files = TABLES.stream()
                .flatMap(table -> new Footprint(database)
                        .levels(table).stream().flatMap(level -> largeFiles(table, level).stream()))
                .toList();
        long rewritten = 0;
        boolean isComplete = !files.isEmpty();
        for (TableFile file : files) {
            Optional<Boolean> isPartitioned = isPartitioned(file);
            if (!isPartitioned.orElse(false)) {
                boolean isRewritten = isPartitioned.isPresent()
                        && SmallTables.rewrite(database, file.table(), List.of(file.file()), file.level());
                rewritten += isRewritten ? 1 : 0;
                isComplete &= isRewritten;
            }
        }
        if (rewritten > 0) {
            LOG.info(
                    "Rewrote table files with partitioned filters: directory={} files={}",
                    database.directory(),
                    rewritten);
        }
        if (isComplete) {
            database.write((open, batch) -> batch.put(open.of(Table.NOTES), DONE, new byte[0]));
        }
    }

    private static List<TableFile> largeFiles(Table table, LevelMetaData level) {
        return level.files().stream()
                .filter(file -> file.size() >= MIN_FILE_BYTES)
                .map(file -> new TableFile(table, level.level(), file))
                .toList();
    }

    /** The result is empty if the file cannot be read, as after a compaction, a passing fault or damage. A later start looks again. */
    private Optional<Boolean> isPartitioned(TableFile table) {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(Path.of(database.directory() + table.file().fileName()).toString());
            return Optional.of(reader.getTableProperties().getIndexPartitions() > 0);
        } catch (RocksDBException unreadable) {
            return Optional.empty();
        }
    }
}
