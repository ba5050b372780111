package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.query.Span;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import java.util.Arrays;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** The rows of a table whose keys are a prefix followed by a position within a span. */
record RowRange(Table table, ByteString prefix, Span span) {
    /** Takes the rows in the direction of the span. */
    interface Visitor {
        /** Returns whether it wants another row. */
        boolean visit(ByteString position, byte[] row) throws RocksDBException;
    }

    /** Visits rows; returns the position of the last one if the visitor has stopped there, and empty at the end of the range. */
    Optional<ByteString> read(RocksTables open, ReadOptions moment, SizedRows reader, Visitor visitor)
            throws RocksDBException {
        byte[] from = prefix.concat(span.from()).toByteArray();
        byte[] to = span.to().isEmpty()
                ? TableRows.successor(prefix.toByteArray())
                : prefix.concat(span.to()).toByteArray();
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return Optional.empty();
        }
        try (Slice lower = new Slice(from);
                Slice upper = new Slice(to);
                ReadOptions bounded = new ReadOptions(moment);
                RocksIterator rows = open.db()
                        .newIterator(
                                open.of(table),
                                bounded.setIterateLowerBound(lower).setIterateUpperBound(upper))) {
            Runnable first = span.descending() ? rows::seekToLast : rows::seekToFirst;
            Runnable next = span.descending() ? rows::prev : rows::next;
            for (first.run(); rows.isValid(); next.run()) {
                byte[] key = rows.key();
                ByteString position = ByteString.copyFrom(key, prefix.size(), key.length - prefix.size());
                if (!visitor.visit(position, reader.value(rows))) {
                    return Optional.of(position);
                }
            }
            rows.status();
            return Optional.empty();
        }
    }

    /** What is left once the row at a position has been read. */
    RowRange after(ByteString position) {
        return new RowRange(table, prefix, span.after(position));
    }

    /** Without the prefix and the span, which may be private. */
    @Override
    public String toString() {
        return "rows of " + table;
    }
}
