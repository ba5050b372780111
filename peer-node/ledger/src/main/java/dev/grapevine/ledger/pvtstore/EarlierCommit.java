package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The private data that an earlier commit of the same block number has left, after a rebuild or a rollback. Its rows are keyed by position,
 * and after a rollback another block may take that position, so they count only if they match the hashes in the block.
 */
final class EarlierCommit {
    /** The position in its block of a mark that was moved there from a removed block. */
    static final int END_OF_BLOCK = Integer.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(EarlierCommit.class);
    private static final byte[] EVERY_ROW = new byte[0];
    /** Takes the place of a removed block's hash once an earlier block is known to differ. */
    private static final byte[] REPLACED = new byte[0];

    private final PrivateTables tables;
    private final PrivateBatch changes;
    private final long number;
    private final Set<SetId> sets = new HashSet<>();
    private final boolean wasRemoved;
    private final boolean isReplaced;

    /** Reads what is left. At the first block that differs from a removed one, it also undoes the effects of the removed blocks. */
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
        if (isReplaced && !Arrays.equals(removed, REPLACED)) {
            abandonRemovedBlocks();
        }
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

    /** The stored write sets of later blocks stay until their numbers are committed. Nobody is given them before that. */
    private void abandonRemovedBlocks() throws RocksDBException {
        LOG.warn(
                "The channel's history has changed since the rollback: channel={} block={}. The private data of the removed"
                        + " blocks is discarded as other blocks take their place",
                tables.channel,
                number);
        changes.batch.deleteRange(
                changes.open.of(Table.NOTES), ChainKeys.removedBlock(number), ChainKeys.removedBlock(Long.MAX_VALUE));
        forEachRemoved(
                Table.PRIVATE_SETS,
                0,
                (key, id) ->
                        changes.batch.put(changes.open.of(Table.NOTES), ChainKeys.removedBlock(id.block()), REPLACED));
        forEachRemoved(Table.PRIVATE_MISSING, 0, (key, id) -> changes.remove(id));
        forEachRemoved(
                Table.PRIVATE_EXPIRIES,
                Long.BYTES,
                (key, id) -> changes.batch.delete(changes.open.of(Table.PRIVATE_EXPIRIES), key));
        movePurgeMarks();
    }

    private interface SetRow {
        void visit(byte[] key, SetId set) throws RocksDBException;
    }

    /** Visits the rows of this and later blocks, in a table whose keys name a write set from {@code offset} on. */
    private void forEachRemoved(Table table, int offset, SetRow visitor) throws RocksDBException {
        TableRows.each(changes.open, table, EVERY_ROW, (key, value) -> {
            SetId id = PrivateRows.set(Arrays.copyOfRange(key, offset, key.length));
            if (id.block() >= number) {
                visitor.visit(key, id);
            }
        });
    }

    /** A removed purge has erased its key from the remaining blocks for good, and must spare the new blocks. */
    private void movePurgeMarks() throws RocksDBException {
        Height endOfCommonBlocks = new Height(number - 1, END_OF_BLOCK);
        TableRows.each(changes.open, Table.PRIVATE_KEYS, EVERY_ROW, (key, value) -> {
            if (Arrays.equals(value, PrivateRows.PURGED)
                    && PrivateRows.placeOfMention(key).block() >= number) {
                changes.batch.delete(changes.open.of(Table.PRIVATE_KEYS), key);
                changes.batch.put(
                        changes.open.of(Table.PRIVATE_KEYS), PrivateRows.mentionAt(key, endOfCommonBlocks), value);
            }
        });
    }
}
