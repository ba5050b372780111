package dev.grapevine.ledger.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** The rows of a table whose keys begin alike. */
final class TableRows {
    private TableRows() {}

    /** Told of one row. */
    interface Visitor {
        void visit(byte[] key, byte[] value) throws RocksDBException;
    }

    static void each(RocksTables open, Table table, byte[] start, Visitor visitor) throws RocksDBException {
        try (RocksIterator rows = open.db().newIterator(open.of(table))) {
            for (rows.seek(start); rows.isValid() && beginsWith(rows.key(), start); rows.next()) {
                visitor.visit(rows.key(), rows.value());
            }
            rows.status();
        }
    }

    /** The keys alone, of rows whose values may be large. */
    static List<byte[]> keys(RocksTables open, Table table, byte[] start) throws RocksDBException {
        List<byte[]> keys = new ArrayList<>();
        try (RocksIterator rows = open.db().newIterator(open.of(table))) {
            for (rows.seek(start); rows.isValid() && beginsWith(rows.key(), start); rows.next()) {
                keys.add(rows.key());
            }
            rows.status();
        }
        return keys;
    }

    /** The value of a row; null if there is no such row. */
    static byte @Nullable [] get(RocksTables open, Table table, byte[] key) throws RocksDBException {
        return open.db().get(open.of(table), key);
    }

    static boolean beginsWith(byte[] key, byte[] start) {
        return key.length >= start.length && Arrays.equals(key, 0, start.length, start, 0, start.length);
    }
}
