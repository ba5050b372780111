package dev.grapevine.ledger.rocks;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads rows, and reports the size of a long one before it is copied to the heap. One thread at a time. */
public final class SizedRows {
    private final byte[] buffer = new byte[2 << 10];
    private final IntConsumer beforeCopy;

    /** @param beforeCopy can prevent the copy with an exception */
    public SizedRows(IntConsumer beforeCopy) {
        this.beforeCopy = beforeCopy;
    }

    /** The value of the row at an iterator. */
    public byte[] value(RocksIterator rows) {
        int size = rows.value(buffer);
        if (size <= buffer.length) {
            return Arrays.copyOf(buffer, size);
        }
        beforeCopy.accept(size);
        return rows.value();
    }

    /** The value of a row in a snapshot; null if there is none. */
    public byte @Nullable [] get(RocksTables open, ReadOptions snapshot, Table table, byte[] key)
            throws RocksDBException {
        int size = open.db().get(open.of(table), snapshot, key, buffer);
        if (size <= buffer.length) {
            return size < 0 ? null : Arrays.copyOf(buffer, size);
        }
        beforeCopy.accept(size);
        return open.db().get(open.of(table), snapshot, key);
    }
}
