package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.RocksDBException;

/**
 * The private data that an earlier commit of the same block number has left, after a rebuild or a rollback. Its rows are keyed by position,
 * and after a rollback another block may take that position, so they count only if they match the hashes in the block.
 */
final class EarlierCommit {
    /** The position in its block of a mark that was moved there from a removed block. */
    static final int END_OF_BLOCK = Integer.MAX_VALUE;

    private final PrivateTables tables;
    private final PrivateBatch changes;
    private final long number;
    private final Set<SetId> sets = new HashSet<>();
    private final boolean wasRemoved;
    private final boolean isReplaced;

    /** Reads what is left, after {@link RemovedBlocks} has done its part. */
    EarlierCommit(PrivateTables tables, PrivateBatch changes, ValidatedBlock block) throws RocksDBException {
        this.tables = tables;
        this.changes = changes;
        this.number = block.number();
        for (Table table : new Table[] {Table.PRIVATE_SETS, Table.PRIVATE_MISSING}) {
            TableRows.keys(changes.open, table, Keys.number(number)).forEach(key -> sets.add(PrivateRows.set(key)));
        }
        byte[] removed = TableRows.get(changes.open, Table.NOTES, ChainKeys.removedBlock(number));
        this.wasRemoved = removed != null;
        this.isReplaced = wasRemoved
                && !Arrays.equals(
                        removed, BlockHash.ofHeader(block.block().getHeader()).toByteArray());

        if (wasRemoved) {
            changes.batch.delete(changes.open.of(Table.NOTES), ChainKeys.removedBlock(number));
        }
    }

    /** The write sets, stored or missing, that have a row for this block number. */
    Set<SetId> sets() {
        return sets;
    }

    /** Whether this very block may have been committed before, so that later blocks may have purged its keys. */
    boolean isRepeated() {
        long formerHeight = Math.max(tables.chain.height(), tables.chain.preResetHeight());
        return !isReplaced && (wasRemoved || !sets.isEmpty() || number < formerHeight);
    }

    /**
     * The stored write set, if it matches. A write set that only lacks keys was trimmed by a purge whose mark is lost. It counts too, because
     * no other peer may have its remaining values.
     */
    Optional<PrivateSet> matching(SetId id, ExpectedSet expected) throws RocksDBException {
        Optional<PrivateSet> stored = sets.contains(id) ? changes.stored(id) : Optional.empty();
        return stored.flatMap(set -> {
            Set<ByteString> keys = set.keyHashes();
            boolean mayBeTrimmed =
                    !isReplaced && !keys.isEmpty() && expected.keys().containsAll(keys);
            return expected.without(key -> mayBeTrimmed && !keys.contains(key)).match(set.bytes());
        });
    }

    /** Removes a write set that the block does not have, with those of its values that the state does not have either. */
    void discard(SetId id) throws RocksDBException {
        for (PrivateSet.Write write :
                changes.stored(id).orElse(PrivateSet.EMPTY).writes()) {
            StateEntry hashed = tables.state.get(id.collection(), write.keyHash());
            byte[] row =
                    TableRows.get(changes.open, Table.PRIVATE_KEYS, StateKeys.entry(id.collection(), write.keyHash()));
            if (row != null
                    && PrivateRows.valueOf(row).equals(write.value())
                    && (hashed == null || !hashed.value().equals(write.valueHash()))) {
                changes.removeValue(id.collection(), write.keyHash());
            }
            Erasure.orderForKey(changes, id.collection(), write.keyHash());
        }
        if (changes.isStored(id)) {
            Erasure.order(changes);
        }
        changes.remove(id);
    }
}
