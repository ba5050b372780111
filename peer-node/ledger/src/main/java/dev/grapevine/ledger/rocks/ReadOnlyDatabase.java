package dev.grapevine.ledger.rocks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.AbstractWalFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WalProcessingOption;
import org.rocksdb.WriteBatch;

/** A look into a database that is not open. It changes none of the files. */
public final class ReadOnlyDatabase implements AutoCloseable {
    private static final int OPEN_FILES = 20;

    private final List<Table> tables;
    private final List<ColumnFamilyHandle> handles = new ArrayList<>();
    private final DBOptions options;
    private final ColumnFamilyOptions tableOptions;
    private final Optional<NoReplay> filter;
    private final RocksDB db;

    /** Ends the replay of the WALs at their first record. */
    private static final class NoReplay extends AbstractWalFilter {
        @Override
        public void columnFamilyLogNumberMap(Map<Integer, Long> logNumbers, Map<String, Integer> ids) {
            // The decision does not depend on the column family.
        }

        @Override
        public LogRecordFoundResult logRecordFound(long log, String file, WriteBatch record, WriteBatch replacement) {
            return new LogRecordFoundResult(WalProcessingOption.STOP_REPLAY, false);
        }

        @Override
        public String name() {
            return "NoReplay";
        }
    }

    /** Opens only what has been flushed into tables. */
    static ReadOnlyDatabase withoutLogs(Path folder) throws RocksDBException {
        RocksLibrary.load();
        return new ReadOnlyDatabase(folder, Optional.of(new NoReplay()));
    }

    /** Opens the notes, which RocksDB requires, and some further tables. */
    public ReadOnlyDatabase(Path folder, Table... further) throws RocksDBException {
        this(folder, Optional.empty(), further);
    }

    private ReadOnlyDatabase(Path folder, Optional<NoReplay> filter, Table... further) throws RocksDBException {
        RocksLibrary.load();
        this.filter = filter;
        tables = Stream.concat(Stream.of(Table.NOTES), Stream.of(further)).toList();
        // Without this option, RocksDB crashes the process if the MANIFEST tracks a WAL.
        options = RocksTables.trackingLogs().setMaxOpenFiles(OPEN_FILES);
        filter.ifPresent(options::setWalFilter);
        tableOptions = new ColumnFamilyOptions();
        List<ColumnFamilyDescriptor> descriptors = tables.stream()
                .map(table -> new ColumnFamilyDescriptor(table.utf8(), tableOptions))
                .toList();
        try {
            db = RocksDB.openReadOnly(options, folder.toString(), descriptors, handles);
        } catch (RocksDBException e) {
            closeOptions();
            throw e;
        }
    }

    public RocksDB db() {
        return db;
    }

    public ColumnFamilyHandle of(Table table) {
        return handles.get(tables.indexOf(table));
    }

    @Override
    public void close() {
        handles.forEach(ColumnFamilyHandle::close);
        db.close();
        closeOptions();
    }

    private void closeOptions() {
        tableOptions.close();
        options.close();
        filter.ifPresent(NoReplay::close);
    }
}
