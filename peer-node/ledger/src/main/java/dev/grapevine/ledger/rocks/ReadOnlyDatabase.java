package dev.grapevine.ledger.rocks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A look into a database that is not open. It changes none of the files. */
final class ReadOnlyDatabase implements AutoCloseable {
    private static final int OPEN_FILES = 20;

    private final List<Table> tables;
    private final List<ColumnFamilyHandle> handles = new ArrayList<>();
    private final DBOptions options;
    private final ColumnFamilyOptions tableOptions;
    private final RocksDB db;

    /** Opens the notes, which RocksDB requires, and some further tables. */
    ReadOnlyDatabase(Path folder, Table... further) throws RocksDBException {
        RocksLibrary.load();
        tables = Stream.concat(Stream.of(Table.NOTES), Stream.of(further)).toList();
        // Without this option, RocksDB crashes the process if the MANIFEST tracks a WAL.
        options = RocksTables.trackingLogs().setMaxOpenFiles(OPEN_FILES);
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

    RocksDB db() {
        return db;
    }

    ColumnFamilyHandle of(Table table) {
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
    }
}
