package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.HashSet;
import java.util.Set;
import org.rocksdb.RocksDBException;

/**
 * Carries the values that no stored write set has through a rebuild or a rollback. Such a value has outlived its write set, because a change of
 * metadata has renewed its key, or it was recovered while its write set is missing. The earlier blocks would overwrite or delete it for good.
 *
 * <p>The first repeated block that changes a key therefore copies the value into the key's last mention. Each block whose hash matches that copy
 * brings the value back, and the block of the mention empties the row again.
 *
 * @param deferred the values that are written after the block's batch anyway
 */
record OutlivedValues(ChannelDatabase database, PrivateBatch changes, ValidatedBlock block, Set<Value> deferred) {
    record Value(Space collection, ByteString keyHash, ByteString valueHash) {}

    /** Call this for a block that has been committed before, after the block's other changes. */
    void add() throws RocksDBException {
        Set<Space> atRisk = new HashSet<>();
        for (HashedSet set : block.privateSets()) {
            if (mayLackSets(set)) {
                atRisk.add(set.hashes().space());
            }
        }
        for (Space collection : atRisk) {
            for (ByteString keyHash : block.updates().of(collection).keySet()) {
                keep(collection, keyHash);
            }
        }
        for (Expiry expired : block.expired()) {
            keep(expired.space(), expired.key());
        }
    }

    private boolean mayLackSets(HashedSet set) throws RocksDBException {
        Definition.Collection collection = set.collection();
        return collection == null
                || collection.blocksToLive() != 0
                || changes.counts.sets(set.hashes().space()) > 0;
    }

    private void keep(Space collection, ByteString keyHash) throws RocksDBException {
        byte[] ofValue = StateKeys.entry(collection, keyHash);
        byte[] from = PrivateRows.mention(collection, keyHash, Height.ofBlock(block.number()));
        TableRows.Row last =
                TableRows.last(changes.open, Table.PRIVATE_KEYS, ofValue, from).orElse(null);
        if (last == null || PrivateRows.isPurgeMark(last)) {
            return;
        }
        byte[] mention = last.key().toByteArray();
        if (!PrivateRows.isMention(mention, ofValue)) {
            return;
        }
        byte[] copy = last.value().toByteArray();
        byte[] value = copy.length > 0 ? copy : TableRows.get(changes.open, Table.PRIVATE_KEYS, ofValue);
        if (value == null) {
            return;
        }
        if (copy.length == 0 && PrivateRows.placeOfMention(mention).block() > block.number()) {
            // The copy only has to precede the block in the WAL, and all copies together may not fit into a batch.
            database.writeFiles(open -> open.db().put(open.of(Table.PRIVATE_KEYS), mention, value));
        }
        StateEntry hashed = block.updates().get(collection, keyHash);
        if (hashed != null
                && !deferred.contains(new Value(collection, keyHash, hashed.value()))
                && PrivateRows.matches(value, hashed)
                && !changes.keepsValue(ofValue, value)) {
            changes.putValue(collection, keyHash, PrivateRows.keyOf(value), PrivateRows.valueOf(value));
        }
    }
}
