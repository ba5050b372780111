package dev.grapevine.ledger.rocks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The column families of one database. Each costs memory and makes every opening slower, so a ledger with only its genesis block has only the
 * first few. They are always created in the order of {@link Table}, from which a repair derives their IDs. Safe from any thread.
 */
final class ColumnFamilies implements AutoCloseable {
    private static final List<Table> ALL = List.of(Table.values());

    /** The tables that a genesis block and its validation write. */
    private static final List<Table> FIRST = ALL.subList(0, Table.STATE.ordinal() + 1);

    private final List<Table> opened;
    /** Tables of earlier versions. With tables that nobody knows, RocksDB does not open the database. */
    private final List<byte[]> obsoleteNames;

    private List<ColumnFamilyHandle> obsolete = List.of();
    private volatile List<ColumnFamilyHandle> handles = List.of();

    private ColumnFamilies(List<Table> opened, List<byte[]> obsoleteNames) {
        this.opened = opened;
        this.obsoleteNames = obsoleteNames;
    }

    static ColumnFamilies ofNewDatabase(boolean isComplete) {
        return new ColumnFamilies(isComplete ? ALL : FIRST, List.of());
    }

    /** A database with any other tables than the first ones gets all at its opening. */
    static ColumnFamilies in(Path folder) throws RocksDBException {
        try (Options any = new Options()) {
            List<byte[]> names = RocksDB.listColumnFamilies(any, folder.toString());
            boolean hasOnlyFirst = names.size() == FIRST.size()
                    && FIRST.stream()
                            .allMatch(table -> names.stream().anyMatch(name -> Arrays.equals(name, table.utf8())));
            return new ColumnFamilies(
                    hasOnlyFirst ? FIRST : ALL,
                    names.stream().filter(Table::isObsolete).toList());
        }
    }

    boolean opensAll() {
        return opened.size() == ALL.size();
    }

    RocksDB open(DBOptions options, Path folder) throws RocksDBException {
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>(descriptors(opened));
        obsoleteNames.forEach(name -> descriptors.add(new ColumnFamilyDescriptor(name, TableOptions.of(Table.NOTES))));
        List<ColumnFamilyHandle> all = new ArrayList<>();
        RocksDB db = RocksDB.open(options, folder.toString(), descriptors, all);
        obsolete = List.copyOf(all.subList(opened.size(), all.size()));
        handles = List.copyOf(all.subList(0, opened.size()));
        return db;
    }

    private static List<ColumnFamilyDescriptor> descriptors(List<Table> tables) {
        return tables.stream()
                .map(table -> new ColumnFamilyDescriptor(table.utf8(), TableOptions.of(table)))
                .toList();
    }

    /** The handles of the existing tables, in the order of {@link Table}. */
    List<ColumnFamilyHandle> handles() {
        return handles;
    }

    List<ColumnFamilyHandle> obsolete() {
        return obsolete;
    }

    boolean isComplete() {
        return handles.size() == ALL.size();
    }

    /** Creates the missing tables durably. The caller keeps other threads from doing the same. */
    void complete(RocksDB db) throws RocksDBException {
        List<ColumnFamilyHandle> created =
                db.createColumnFamilies(descriptors(ALL.subList(handles.size(), ALL.size())));
        handles = Stream.concat(handles.stream(), created.stream()).toList();
    }

    @Override
    public void close() {
        handles.forEach(ColumnFamilyHandle::close);
        obsolete.forEach(ColumnFamilyHandle::close);
    }
}
