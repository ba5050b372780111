package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.blockstore.DisputedBlocks;
import dev.grapevine.ledger.blockstore.ReasonRows;
import dev.grapevine.ledger.blockstore.TrustedBlocks;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.CollectionsKey;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.SnapshotPart;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.List;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The changes of blocks on their way into the database. */
final class StateBatch {
    private static final byte[] NOTHING = new byte[0];
    /** No key begins with this: they begin with a small number or with text. */
    private static final byte[] BEHIND_ALL = {-1};

    private final StateWrite write;
    private final RocksTables open;
    private final WriteBatch batch;

    StateBatch(StateWrite write) {
        this.write = write;
        this.open = write.open();
        this.batch = write.batch();
    }

    /** Adds everything but the block itself. */
    void add(ValidatedBlock block, HistoryIndex history) throws RocksDBException {
        write.commits(block);
        long number = block.number();
        for (var space : block.updates().spaces().entrySet()) {
            ByteString name = space.getKey().qualifiedName();
            for (var change : space.getValue().entrySet()) {
                add(StateKeys.entry(name, change.getKey()), change.getValue());
            }
        }
        for (Expiry expired : block.expired()) {
            batch.delete(open.of(Table.STATE), StateKeys.entry(expired.space(), expired.key()));
        }
        for (Expiry begun : block.expiries()) {
            batch.put(open.of(Table.EXPIRIES), StateKeys.expiry(begun), NOTHING);
        }
        history.add(open, batch, number, block.transactionIds(), block.history());
        if (number >= history.chain().base().height()) {
            ReasonRows.add(open, batch, block);
        }
        for (var change : block.collections()) {
            addCollections(CollectionsKey.of(change.chaincode(), number), change.definition());
        }
        batch.put(
                open.of(Table.VERDICTS),
                Keys.number(number),
                new ValidationResult(block.codes(), block.commitHash(), block.trusted()).toBytes());
        if (block.dispute().isPresent()) {
            DisputedBlocks.add(open, batch, number);
        }
        if (block.trusted()) {
            TrustedBlocks.add(open, batch, number);
        }
        set(new Savepoint(number + 1, block.commitHash()));
    }

    private void add(byte[] key, StateEntry entry) throws RocksDBException {
        if (entry.isDeletion()) {
            batch.delete(open.of(Table.STATE), key);
        } else {
            StateKeys.put(batch, open.of(Table.STATE), key, entry);
        }
    }

    private void addCollections(ByteString key, ByteString definition) throws RocksDBException {
        batch.put(open.of(Table.COLLECTIONS), key.toByteArray(), definition.toByteArray());
    }

    /** Adds a part of a snapshot; its transactions have no place. */
    void add(SnapshotPart part) throws RocksDBException {
        write.imports(part);
        for (var next : part.entries()) {
            add(StateKeys.entry(next.space(), next.key()), next.entry());
        }
        for (ByteString id : part.transactionIds()) {
            batch.put(open.of(Table.IDS), Keys.transaction(id), NOTHING);
        }
        for (var next : part.collections()) {
            addCollections(next.key(), next.definition());
        }
        for (Expiry expiry : part.expiries()) {
            batch.put(open.of(Table.EXPIRIES), StateKeys.expiry(expiry), NOTHING);
        }
    }

    void remove(Expiry expiry) throws RocksDBException {
        batch.delete(open.of(Table.EXPIRIES), StateKeys.expiry(expiry));
    }

    /** Notes that a chaincode has keys with metadata. */
    void addMetadataUser(ByteString namespace) throws RocksDBException {
        batch.put(open.of(Table.NOTES), StateNotes.metadataUser(namespace), NOTHING);
    }

    void set(Savepoint last) throws RocksDBException {
        batch.put(open.of(Table.NOTES), StateNotes.SAVEPOINT, StateNotes.savepoint(last));
    }

    /**
     * Removes everything that follows from blocks but their verdicts, which are replaced one by one, the reasons for the codes that
     * are taken over, and the places of transactions.
     *
     * @param metadataUsers the chaincodes that have keys with metadata
     * @param from number of the first block whose validation codes are not taken over
     */
    void clear(Set<ByteString> metadataUsers, long from) throws RocksDBException {
        write.clears();
        batch.put(open.of(Table.NOTES), ChainKeys.JUDGED_ANEW_FROM, Keys.number(from));
        for (Table table : List.of(Table.STATE, Table.HISTORY, Table.EXPIRIES, Table.COLLECTIONS)) {
            batch.deleteRange(open.of(table), NOTHING, BEHIND_ALL);
        }
        ReasonRows.remove(open, batch, from, Long.MAX_VALUE);
        for (ByteString user : metadataUsers) {
            batch.delete(open.of(Table.NOTES), StateNotes.metadataUser(user));
        }
        batch.delete(open.of(Table.NOTES), ChainKeys.REBUILD_ORDERED);
        batch.delete(open.of(Table.NOTES), StateNotes.SAVEPOINT);
        batch.delete(open.of(Table.NOTES), StateNotes.PRIVATE_IMPORT);
        TrustedBlocks.clear(open, batch);
        HistoryIndex.closeGap(open, batch);
    }
}
