package dev.grapevine.ledger.rocks;

import com.sun.jna.Memory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Adds large rows to a batch without a copy on the heap. RocksDB would copy an array to native memory anyway. */
public final class LargeRows {
    private LargeRows() {}

    /**
     * Adds a row. The native memory is freed at once, whereas a direct buffer would stay until the next garbage collection.
     *
     * @param value writes exactly {@code size} bytes
     */
    public static void put(WriteBatch batch, ColumnFamilyHandle table, byte[] key, int size, Consumer<ByteBuffer> value)
            throws RocksDBException {
        try (Memory memory = new Memory((long) key.length + size)) {
            value.accept(memory.getByteBuffer(key.length, size).order(ByteOrder.BIG_ENDIAN));
            batch.put(
                    table, memory.getByteBuffer(0, key.length).put(key).flip(), memory.getByteBuffer(key.length, size));
        }
    }
}
