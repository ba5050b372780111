package dev.grapevine.ledger.rocks;

import com.sun.jna.Memory;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds large rows to a batch without a copy on the heap. RocksDB would copy an array to native memory anyway. */
public final class LargeRows {
    private static final Logger LOG = LoggerFactory.getLogger(LargeRows.class);

    /** JNA unpacks a library when it is first used, which fails in a directory that is full, read-only or not executable. */
    private static final boolean HAS_JNA = loadsJna();

    private LargeRows() {}

    private static boolean loadsJna() {
        try {
            new Memory(1).close();
            return true;
        } catch (LinkageError e) {
            LOG.warn("Cannot load JNA, so large blocks need more memory; check jna.tmpdir: reason={}", e.toString());
            return false;
        }
    }

    /**
     * Adds a row. The native memory is freed at once, whereas a direct buffer would stay until the next garbage collection.
     *
     * @param value writes exactly {@code size} bytes
     */
    public static void put(WriteBatch batch, ColumnFamilyHandle table, byte[] key, int size, Consumer<ByteBuffer> value)
            throws RocksDBException {
        int length = key.length + size;
        try (Memory memory = HAS_JNA ? new Memory(length) : null) {
            ByteBuffer row = memory == null ? ByteBuffer.allocateDirect(length) : memory.getByteBuffer(0, length);
            value.accept(row.put(key).slice());
            batch.put(table, row.slice(0, key.length), row.slice(key.length, size));
        }
    }
}
