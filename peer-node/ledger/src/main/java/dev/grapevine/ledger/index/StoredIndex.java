package dev.grapevine.ledger.index;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateWrite;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The entries of an index in the database. A row's key is the index's id followed by the entry; its value is the length of the document's key,
 * with which the entry ends. A {@link PrimaryRow} has more.
 *
 * @param id follows from the space, the layout and the library, so definitions that differ only in their names share their entries
 * @param library gives the documents their fields. A primary index does not depend on it, and always has the first
 */
record StoredIndex(ByteString id, Space space, IndexDefinition definition, JsonLibrary library) {
    private static final int HASH_BYTES = 8;
    private static final ByteString BEFORE_ALL = ByteString.fromHex("00");
    private static final ByteString ENTRIES = ByteString.fromHex("01");
    private static final ByteString BEHIND_ALL = ByteString.fromHex("02");

    /** Up to format 13 this was empty, and the rows had no copies. */
    private static final String PRIMARY_LAYOUT = "copies";

    static StoredIndex of(Space space, IndexDefinition definition, JsonLibrary current) {
        JsonLibrary library = definition.isPrimary() ? JsonLibrary.FIRST : current;
        String layout = definition.isPrimary() ? PRIMARY_LAYOUT : definition.layout() + suffix(library);
        ByteString hash = Sha256.of(space.qualifiedName(), ENTRIES, ByteString.copyFromUtf8(layout));
        return new StoredIndex(ENTRIES.concat(hash.substring(0, HASH_BYTES)), space, definition, library);
    }

    /** An index that is in the database. It keeps the library that it was built with, until it is dropped. */
    static StoredIndex withId(ByteString id, Space space, IndexDefinition definition) {
        return Stream.of(JsonLibrary.values())
                .map(library -> of(space, definition, library))
                .filter(index -> index.id.equals(id))
                .findFirst()
                .orElseGet(() -> new StoredIndex(id, space, definition, JsonLibrary.FIRST));
    }

    private static String suffix(JsonLibrary library) {
        return switch (library) {
            case FIRST -> "";
            case FIRST_OF_GO_1_27 -> " json 1.27";
            case SECOND -> " json v2";
        };
    }

    Table table() {
        return space.isPublic() ? Table.INDEXES : Table.PRIVATE_INDEXES;
    }

    /** Whether the rows are {@link PrimaryRow}s. */
    boolean hasCopies() {
        return definition.isPrimary() && !space.isPublic();
    }

    /** The document's key in a row of this index. It is copied, because a read set would otherwise keep the whole entry. */
    static ByteString key(ByteString entry, byte[] row) {
        int start = entry.size() - Ints.fromByteArray(row);
        return start == 0 ? entry : ByteString.copyFrom(entry.substring(start).asReadOnlyByteBuffer());
    }

    /**
     * Replaces the old entry of a key, if it had one.
     *
     * @param after null if the key is deleted
     * @param hashed the state's entry for the hash of a private key after this write; null if there is none
     */
    void update(
            StateWrite write,
            StateWrite.Value value,
            @Nullable ByteString old,
            @Nullable Document after,
            @Nullable StateEntry hashed)
            throws RocksDBException {
        ByteString entry = after == null || !definition.admits(after) ? null : definition.entry(value.key(), after);
        if (old != null && !old.equals(entry)) {
            write.batch().delete(write.open().of(table()), id.concat(old).toByteArray());
        }
        if (entry != null) {
            byte[] row = hasCopies()
                    ? PrimaryRow.of(value, hashed)
                    : Ints.toByteArray(value.key().size());
            write.batch().put(write.open().of(table()), id.concat(entry).toByteArray(), row);
        }
    }

    void removeEntries(StateWrite write) throws RocksDBException {
        byte[] first = id.toByteArray();
        write.batch().deleteRange(write.open().of(table()), first, TableRows.successor(first));
    }

    /** Removes the entries of all indexes of public keys. */
    static void removePublicEntries(StateWrite write) throws RocksDBException {
        write.batch().deleteRange(write.open().of(Table.INDEXES), BEFORE_ALL.toByteArray(), BEHIND_ALL.toByteArray());
    }

    /**
     * Must be part of every write of private entries. RocksDB records the first and the last key of each file in its manifest, where an erasure
     * cannot reach them. With these two rows in every file, no entry is ever the first or the last.
     */
    static void enclosePrivateEntries(StateWrite write) throws RocksDBException {
        RocksTables open = write.open();
        write.batch().put(open.of(Table.PRIVATE_INDEXES), BEFORE_ALL.toByteArray(), new byte[0]);
        write.batch().put(open.of(Table.PRIVATE_INDEXES), BEHIND_ALL.toByteArray(), new byte[0]);
    }

    @Override
    public String toString() {
        return definition + " of " + space.namespace().toStringUtf8()
                + (space.isPublic() ? "" : ", collection " + space.collection().toStringUtf8());
    }
}
