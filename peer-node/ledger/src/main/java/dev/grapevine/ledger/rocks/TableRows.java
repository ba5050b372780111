package dev.grapevine.ledger.rocks;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** The rows of a table whose keys begin alike. */
public final class TableRows {
    private TableRows() {}

    /** Told of one row. */
    public interface Visitor {
        void visit(byte[] key, byte[] value) throws RocksDBException;
    }

    public static void each(RocksTables open, Table table, byte[] start, Visitor visitor) throws RocksDBException {
        each(open, null, table, start, visitor);
    }

    /** The same in the snapshot that the options name. */
    public static void each(RocksTables open, @Nullable ReadOptions options, Table table, byte[] start, Visitor visitor)
            throws RocksDBException {
        walk(open, options, table, start, start, rows -> {
            visitor.visit(rows.key(), rows.value());
            return false;
        });
    }

    /** The keys alone, of rows whose values may be large. */
    public static List<byte[]> keys(RocksTables open, Table table, byte[] start) throws RocksDBException {
        return keys(open, table, start, start, Integer.MAX_VALUE);
    }

    /** Returns up to {@code limit} of those keys, from {@code from} on. */
    public static List<byte[]> keys(RocksTables open, Table table, byte[] start, byte[] from, int limit)
            throws RocksDBException {
        List<byte[]> keys = new ArrayList<>();
        walk(open, null, table, start, from, rows -> {
            keys.add(rows.key());
            return keys.size() == limit;
        });
        return keys;
    }

    /** A question about a row, which may read other rows. */
    public interface Check<T> {
        boolean holdsFor(T row) throws RocksDBException;
    }

    /** Whether any of the keys that begin with {@code start} and do not come before {@code from} passes a check. */
    public static boolean any(
            RocksTables open, ReadOptions options, Table table, byte[] start, byte[] from, Check<byte[]> check)
            throws RocksDBException {
        return walk(open, options, table, start, from, rows -> check.holdsFor(rows.key()));
    }

    /**
     * Returns whether {@code isLast} has ended the walk. Without an upper bound RocksDB would step over every tombstone up to the next live row,
     * and the transient store is full of them.
     */
    private static boolean walk(
            RocksTables open,
            @Nullable ReadOptions given,
            Table table,
            byte[] start,
            byte[] from,
            Check<RocksIterator> isLast)
            throws RocksDBException {
        byte[] end = successor(start);
        try (Slice bound = new Slice(end);
                ReadOptions options = given == null ? new ReadOptions() : new ReadOptions(given);
                RocksIterator rows = open.db()
                        .newIterator(open.of(table), end.length == 0 ? options : options.setIterateUpperBound(bound))) {
            for (rows.seek(from); rows.isValid(); rows.next()) {
                if (isLast.holdsFor(rows)) {
                    return true;
                }
            }
            rows.status();
            return false;
        }
    }

    /**
     * Returns what a reader makes of the row with this key, in a table whose keys have one length. The reader may ask for the size of the value
     * before it copies it. Two lookups would instead load a value in a blob file twice, since those are not cached.
     */
    public static <T> Optional<T> at(
            RocksTables open, @Nullable ReadOptions options, Table table, byte[] key, Function<RocksIterator, T> reader)
            throws RocksDBException {
        List<T> found = new ArrayList<>(1);
        walk(open, options, table, key, key, row -> found.add(reader.apply(row)));
        return found.stream().findFirst();
    }

    /** A key and its value. */
    public record Row(ByteString key, ByteString value) {}

    /** Returns the first of the rows that begin with {@code start} and do not come before {@code from}. */
    public static Optional<Row> first(RocksTables open, Table table, byte[] start, byte[] from)
            throws RocksDBException {
        return find(open, table, start, from, RocksIterator::seekToFirst);
    }

    /** Returns the last of these rows. */
    public static Optional<Row> last(RocksTables open, Table table, byte[] start, byte[] from) throws RocksDBException {
        return find(open, table, start, from, RocksIterator::seekToLast);
    }

    /** Returns the number at which a seek ends in a table whose keys are block numbers, without copying the value. */
    public static Optional<Long> numberAt(RocksTables open, Table table, Consumer<RocksIterator> seek)
            throws RocksDBException {
        try (RocksIterator rows = open.db().newIterator(open.of(table))) {
            seek.accept(rows);
            rows.status();
            return rows.isValid() ? Optional.of(Keys.number(rows.key())) : Optional.empty();
        }
    }

    /** The bounds keep RocksDB from stepping over the tombstones of other keys. {@code start} must have a {@link #successor}. */
    private static Optional<Row> find(
            RocksTables open, Table table, byte[] start, byte[] from, Consumer<RocksIterator> seek)
            throws RocksDBException {
        try (Slice lower = new Slice(from);
                Slice upper = new Slice(successor(start));
                ReadOptions options = new ReadOptions();
                RocksIterator rows = open.db()
                        .newIterator(
                                open.of(table),
                                options.setIterateLowerBound(lower).setIterateUpperBound(upper))) {
            seek.accept(rows);
            rows.status();
            return rows.isValid()
                    ? Optional.of(new Row(unsafeWrap(rows.key()), unsafeWrap(rows.value())))
                    : Optional.empty();
        }
    }

    /** The first key after all keys that begin so; empty if there is none. */
    public static byte[] successor(byte[] start) {
        int length = start.length;
        while (length > 0 && start[length - 1] == (byte) 0xff) {
            length--;
        }
        byte[] end = Arrays.copyOf(start, length);
        if (length > 0) {
            end[length - 1]++;
        }
        return end;
    }

    /** The value of a row; null if there is no such row. */
    public static byte @Nullable [] get(RocksTables open, Table table, byte[] key) throws RocksDBException {
        return open.db().get(open.of(table), key);
    }

    public static boolean beginsWith(byte[] key, byte[] start) {
        return key.length >= start.length && Arrays.equals(key, 0, start.length, start, 0, start.length);
    }
}
