package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;

/** A private key with a value that it has had at some time, as a Go peer's or a damaged ledger's files show it. */
public record PlainValue(Space collection, ByteString key, ByteString value) {
    /** Returns the values in a write set; none if the bytes are no write set. */
    public static List<PlainValue> in(Space collection, ByteString set) {
        return PrivateSet.read(set).orElse(PrivateSet.EMPTY).writes().stream()
                .map(write -> new PlainValue(collection, write.key(), write.value()))
                .toList();
    }

    /** Serialises the write of this value as an endorser does. That is a whole write set, and several in a row are one too. */
    ByteString asWrite() {
        ByteString write = Fields.serialise(KVWrite.KEY_FIELD_NUMBER, key)
                .concat(Fields.serialise(KVWrite.VALUE_FIELD_NUMBER, value));
        return Fields.serialise(KVRWSet.WRITES_FIELD_NUMBER, write);
    }

    /** Stores the value if the state has its hash and lacks the value. Returns whether it did. */
    boolean recover(PrivateTables tables) {
        ByteString keyHash = Sha256.of(key);
        StateEntry hashed = tables.state.get(collection, keyHash);
        if (hashed == null
                || collection.isPublic()
                || value.isEmpty()
                || !hashed.value().equals(Sha256.of(value))) {
            return false;
        }
        byte[] stored = tables.chain
                .get(Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash))
                .orElse(null);
        return !PrivateRows.matches(stored, hashed) && tables.state.betweenCommits(() -> put(tables, keyHash, hashed));
    }

    /** After a rollback, the state can have the hash of a key that a removed block has purged. */
    private boolean put(PrivateTables tables, ByteString keyHash, StateEntry hashed) {
        StateEntry now = tables.state.get(collection, keyHash);
        if (now == null
                || !now.value().equals(hashed.value())
                || !tables.chain
                        .use(open -> PrivateBatch.purgedSince(open, collection, Set.of(keyHash), now.version()))
                        .isEmpty()) {
            return false;
        }
        tables.write(changes -> changes.putValue(collection, keyHash, key, value));
        return true;
    }

    /** Leaves out the key and the value. */
    @Override
    public String toString() {
        return "a value in " + collection;
    }
}
