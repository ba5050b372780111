package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.rocksdb.RocksDBException;

/**
 * Notes the write sets that a block would hide from an unfinished {@link MissingScan}. Behind a snapshot or a pruning, only a key's version names
 * the write set that has its value, and a change of the key's metadata replaces that version.
 */
final class RenewedHashes {
    private final PrivateTables tables;
    private final PrivateBatch changes;
    private final ValidatedBlock block;
    private final Map<Writer, Map<ByteString, ByteString>> hashes = new HashMap<>();

    private record Writer(SetId set, long expiry) {}

    RenewedHashes(PrivateTables tables, PrivateBatch changes, ValidatedBlock block) {
        this.tables = tables;
        this.changes = changes;
        this.block = block;
    }

    /** Call this after the block's purges. Each note is written once, however many transactions renew its keys. */
    void add() throws RocksDBException {
        for (HashedSet set : block.privateSets()) {
            Definition.Collection collection = set.collection();
            if (set.valid()
                    && !set.hashes().metadataWrites().isEmpty()
                    && collection != null
                    && tables.keeps(collection)
                    && !MissingScan.isDone(tables.chain)) {
                Space space = set.in(block.number()).collection();
                for (KeyAccess.MetadataWrite write : set.hashes().metadataWrites()) {
                    if (block.updates().changesOnlyMetadata(space, write.key())) {
                        collect(space, collection, write.key());
                    }
                }
            }
        }
        for (var writer : hashes.entrySet()) {
            SetId set = writer.getKey().set();
            if (!changes.isStored(set)) {
                changes.noteHashes(set, writer.getValue(), writer.getKey().expiry(), tables.now());
            }
        }
    }

    private void collect(Space space, Definition.Collection collection, ByteString keyHash) throws RocksDBException {
        byte[] row = TableRows.get(changes.open, Table.STATE, StateKeys.entry(space, keyHash));
        if (row == null) {
            return;
        }
        StateEntry before = StateKeys.entry(row);
        SetId set = new SetId(before.version(), space);
        long expiry = collection.expiry(set.block());
        if (set.block() < tables.chain.base().height()
                && (expiry == 0 || Long.compareUnsigned(expiry, block.number()) > 0)
                && changes.purgedSince(space, Set.of(keyHash), set.place()).isEmpty()) {
            hashes.computeIfAbsent(new Writer(set, expiry), any -> new HashMap<>())
                    .put(keyHash, before.value());
        }
    }
}
