package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.TableProperties;

/** Reads the rows of some column families from single table files, each of which names its column family. */
final class TableSalvage {
    private final Set<Table> wanted;
    private final RowSink sink;
    private final NavigableMap<Long, Table> ids = new TreeMap<>();

    TableSalvage(Set<Table> wanted, RowSink sink) {
        this.wanted = wanted;
        this.sink = sink;
        ids.put(0L, Table.NOTES);
    }

    /** Reads a file from both ends up to any damage, and searches a damaged file for the private data in between. */
    void read(Path file) throws IOException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            TableProperties properties = reader.getTableProperties();
            Optional<Table> table = Arrays.stream(Table.values())
                    .filter(known -> Arrays.equals(known.utf8(), properties.getColumnFamilyName()))
                    .findFirst();
            table.ifPresent(known -> ids.put(properties.getColumnFamilyId(), known));
            if (table.filter(wanted::contains).isPresent()) {
                read(reader, table.get());
            }
        } catch (RocksDBException damaged) {
            PrivateRowSearch.in(file, sink);
        }
    }

    private void read(SstFileReader reader, Table table) throws RocksDBException {
        try {
            walk(reader, table, SstFileReaderIterator::seekToFirst, SstFileReaderIterator::next);
        } catch (RocksDBException damaged) {
            walk(reader, table, SstFileReaderIterator::seekToLast, SstFileReaderIterator::prev);
            throw damaged;
        }
    }

    private void walk(
            SstFileReader reader,
            Table table,
            Consumer<SstFileReaderIterator> start,
            Consumer<SstFileReaderIterator> step)
            throws RocksDBException {
        try (ReadOptions options = new ReadOptions().setFillCache(false);
                SstFileReaderIterator rows = reader.newIterator(options)) {
            for (start.accept(rows); rows.isValid(); step.accept(rows)) {
                sink.add(table, rows.key(), rows.value(), false);
            }
            rows.status();
        }
    }

    /** The column family that has an ID in the WAL. One without any table file was created in the order of {@link Table}. */
    Optional<Table> ofId(long id) {
        var known = ids.floorEntry(id);
        return known == null
                ? Optional.empty()
                : Arrays.stream(Table.values())
                        .dropWhile(table -> table != known.getValue())
                        .skip(id - known.getKey())
                        .findFirst();
    }
}
