package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateWrite;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

/**
 * The rows that hold the plain values of a space: public values by their keys, private values by the hashes of their keys. Indexes follow these
 * rows. A private row can be older than the hash in the state; it then stays indexed, and queries leave it out.
 */
record ValueRows(Space space) {
    Table table() {
        return space.isPublic() ? Table.STATE : Table.PRIVATE_KEYS;
    }

    /** The bytes with which the keys of all rows begin. */
    ByteString prefix() {
        return ByteString.copyFrom(StateKeys.entry(space, ByteString.EMPTY));
    }

    /** What follows the prefix in the row of a key. */
    ByteString position(ByteString key) {
        return space.isPublic() ? key : Sha256.of(key);
    }

    /** The key and value in a row; null for the other rows that a collection has in its table. */
    StateWrite.@Nullable Value decode(ByteString position, byte[] row) {
        if (space.isPublic()) {
            return new StateWrite.Value(space, position, StateKeys.entry(row).value());
        }
        return position.size() == Sha256.LENGTH
                ? new StateWrite.Value(space, PrivateRows.keyOf(row), PrivateRows.valueOf(row))
                : null;
    }

    /** The value that the database has at a position now; null if it has none. */
    StateWrite.@Nullable Value current(RocksTables open, ByteString position) throws RocksDBException {
        byte[] row = open.db().get(open.of(table()), StateKeys.entry(space, position));
        return row == null ? null : decode(position, row);
    }

    /** The entry that the state has for the hash of a private key now; null if it has none. */
    @Nullable
    StateEntry hashed(RocksTables open, ByteString keyHash) throws RocksDBException {
        byte[] row = open.db().get(open.of(Table.STATE), StateKeys.entry(space, keyHash));
        return row == null ? null : StateKeys.entry(row);
    }

    /** The entry that a query sees for a row of an index; null if it sees none. */
    @Nullable
    KeyedEntry indexed(RocksTables open, ReadOptions moment, SizedRows reader, ByteString entry, byte[] row)
            throws RocksDBException {
        ByteString key = StoredIndex.key(entry, row);
        StateEntry copy = PrimaryRow.copyIn(row);
        if (copy == null) {
            return visible(open, moment, reader, key);
        }
        if (!copy.value().isEmpty()) {
            return new KeyedEntry(key, copy);
        }
        byte[] large = reader.get(open, moment, table(), StateKeys.entry(space, position(key)));
        return large == null
                ? null
                : new KeyedEntry(key, new StateEntry(PrivateRows.valueOf(large), copy.metadata(), copy.version()));
    }

    /** The entry that a query sees for a key; null if it sees none. */
    @Nullable
    KeyedEntry visible(RocksTables open, ReadOptions moment, SizedRows reader, ByteString key) throws RocksDBException {
        ByteString position = position(key);
        byte[] row = reader.get(open, moment, table(), StateKeys.entry(space, position));
        return row == null ? null : visible(open, moment, position, row);
    }

    /** The entry that a query sees for a row; null if it sees none. */
    @Nullable
    KeyedEntry visible(RocksTables open, ReadOptions moment, ByteString position, byte[] row) throws RocksDBException {
        if (space.isPublic()) {
            return new KeyedEntry(position, StateKeys.entry(row));
        }
        StateWrite.Value plain = decode(position, row);
        byte[] hashed =
                plain == null ? null : open.db().get(open.of(Table.STATE), moment, StateKeys.entry(space, position));
        if (plain == null || hashed == null) {
            return null;
        }
        StateEntry hash = StateKeys.entry(hashed);
        return hash.value().equals(Sha256.of(plain.value()))
                ? new KeyedEntry(plain.key(), new StateEntry(plain.value(), hash.metadata(), hash.version()))
                : null;
    }
}
