package dev.grapevine.ledger.rocks;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.Expiry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** How the world state and its indexes are written down. Keys sort as Fabric's do, so that a snapshot is one pass over them. */
public final class StateKeys {
    private static final byte SEPARATOR = 0;
    private static final int PLACE_BYTES = Long.BYTES + Integer.BYTES;

    /** A value of this size stays in the array of its row. */
    private static final int SHARED_BYTES = 64 << 10;

    private StateKeys() {}

    /** Qualified name of the space, a zero, the key. */
    public static byte[] entry(Space space, ByteString key) {
        return entry(space.qualifiedName(), key);
    }

    public static byte[] entry(ByteString qualifiedName, ByteString key) {
        byte[] bytes = new byte[qualifiedName.size() + 1 + key.size()];
        qualifiedName.copyTo(bytes, 0);
        bytes[qualifiedName.size()] = SEPARATOR;
        key.copyTo(bytes, qualifiedName.size() + 1);
        return bytes;
    }

    /** Behind all keys of a space. */
    public static byte[] end(ByteString qualifiedName) {
        byte[] bytes = entry(qualifiedName, ByteString.EMPTY);
        bytes[bytes.length - 1] = SEPARATOR + 1;
        return bytes;
    }

    public static ByteString space(byte[] key) {
        return ByteString.copyFrom(key, 0, separator(key));
    }

    public static ByteString key(byte[] key) {
        int start = separator(key) + 1;
        return ByteString.copyFrom(key, start, key.length - start);
    }

    private static int separator(byte[] key) {
        int separator = 0;
        while (key[separator] != SEPARATOR) {
            separator++;
        }
        return separator;
    }

    /** Version, length of the metadata, metadata, value. The version comes first: often nothing else is asked for. */
    public static byte[] value(StateEntry entry) {
        ByteString version = entry.version().toBytes();
        int metadata = entry.metadata().size();
        byte[] bytes = new byte
                [version.size() + Integer.BYTES + metadata + entry.value().size()];
        version.copyTo(bytes, 0);
        ByteBuffer.wrap(bytes).putInt(version.size(), metadata);
        entry.metadata().copyTo(bytes, version.size() + Integer.BYTES);
        entry.value().copyTo(bytes, version.size() + Integer.BYTES + metadata);
        return bytes;
    }

    /** Adds the row of an entry to a batch. A large value is not copied on the heap. */
    public static void put(WriteBatch batch, ColumnFamilyHandle table, byte[] key, StateEntry entry)
            throws RocksDBException {
        if (entry.value().size() < LargeArrays.LARGE) {
            batch.put(table, key, value(entry));
        } else {
            byte[] start = value(new StateEntry(ByteString.EMPTY, entry.metadata(), entry.version()));
            LargeRows.put(
                    batch,
                    table,
                    key,
                    start.length + entry.value().size(),
                    row -> entry.value().copyTo(row.put(start)));
        }
    }

    public static Height version(byte[] value) {
        return Height.parse(ByteString.copyFrom(value, 0, versionSize(value)));
    }

    private static int versionSize(byte[] value) {
        int block = 1 + value[0];
        return block + 1 + value[block];
    }

    public static StateEntry entry(byte[] value) {
        int version = versionSize(value);
        int metadata = ByteBuffer.wrap(value).getInt(version);
        int start = version + Integer.BYTES;
        int size = value.length - start - metadata;
        return new StateEntry(
                size < SHARED_BYTES
                        ? ByteString.copyFrom(value, start + metadata, size)
                        : UnsafeByteOperations.unsafeWrap(value, start + metadata, size),
                ByteString.copyFrom(value, start, metadata),
                version(value));
    }

    /** The block it is due with, the block that wrote it, and the key of the entry. */
    public static byte[] expiry(Expiry expiry) {
        byte[] entry = entry(expiry.space(), expiry.key());
        return ByteBuffer.allocate(2 * Long.BYTES + entry.length)
                .putLong(expiry.due())
                .putLong(expiry.written())
                .put(entry)
                .array();
    }

    public static Expiry expiry(byte[] key) {
        ByteBuffer buffer = ByteBuffer.wrap(key);
        long due = buffer.getLong();
        long written = buffer.getLong();
        byte[] entry = new byte[buffer.remaining()];
        buffer.get(entry);
        return new Expiry(Space.ofQualifiedName(space(entry)), key(entry), written, due);
    }

    /** Where a public key was written. The length of the key keeps its history apart from those of keys that begin with it. */
    public static byte[] history(Space space, ByteString key, Height place) {
        ByteString name = space.qualifiedName();
        ByteBuffer row = ByteBuffer.allocate(name.size() + 1 + Integer.BYTES + key.size() + PLACE_BYTES)
                .put(name.asReadOnlyByteBuffer())
                .put(SEPARATOR)
                .putInt(key.size())
                .put(key.asReadOnlyByteBuffer());
        return row.putLong(place.block()).putInt((int) place.transaction()).array();
    }

    /** Whether two rows of the history are of the same key. */
    public static boolean areOfOneKey(byte[] row, byte[] other) {
        return Arrays.equals(row, 0, Math.max(0, row.length - PLACE_BYTES), other, 0, other.length - PLACE_BYTES);
    }

    public static Height place(byte[] row) {
        ByteBuffer place = ByteBuffer.wrap(row, row.length - PLACE_BYTES, PLACE_BYTES);
        return new Height(place.getLong(), place.getInt());
    }
}
