package dev.grapevine.ledger.rocks;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.store.Savepoint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Single values about the world state. */
public final class StateNotes {
    public static final byte[] SAVEPOINT = "savepoint".getBytes(StandardCharsets.UTF_8);

    /** This row records the import of a Go peer's private data. It goes with the state, also in a command that keeps no private data. */
    public static final byte[] PRIVATE_IMPORT = "private-import".getBytes(StandardCharsets.UTF_8);

    private static final ByteString METADATA_USER = ByteString.copyFromUtf8("metadata/");

    private StateNotes() {}

    public static byte[] savepoint(Savepoint savepoint) {
        return ByteBuffer.allocate(Long.BYTES + savepoint.commitHash().size())
                .putLong(savepoint.height())
                .put(savepoint.commitHash().asReadOnlyByteBuffer())
                .array();
    }

    public static Savepoint savepoint(RocksTables open) throws RocksDBException {
        return savepoint(open.db().get(open.of(Table.NOTES), SAVEPOINT));
    }

    public static Savepoint savepoint(byte @Nullable [] stored) {
        return stored == null
                ? Savepoint.NONE
                : new Savepoint(
                        ByteBuffer.wrap(stored).getLong(),
                        ByteString.copyFrom(stored, Long.BYTES, stored.length - Long.BYTES));
    }

    public static byte[] metadataUser(ByteString namespace) {
        return METADATA_USER.concat(namespace).toByteArray();
    }

    /** The chaincodes that have, or had, keys with metadata. */
    public static Set<ByteString> metadataUsers(RocksTables open) throws RocksDBException {
        return TableRows.keys(open, Table.NOTES, METADATA_USER.toByteArray()).stream()
                .map(key -> ByteString.copyFrom(key).substring(METADATA_USER.size()))
                .collect(Collectors.toSet());
    }
}
