package dev.grapevine.ledger.pvtstore;

import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.AcceptedLoss;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Undoes the effects of the blocks that a rollback has removed, ahead of the first block that differs from them. That block's own note goes only
 * with its commit, so an interrupted run is repeated.
 *
 * <p>If a removed block arrives again instead, the peer reuses the private write sets that it has stored, if they match
 * the block's hashes.
 */
final class RemovedBlocks {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedBlocks.class);
    private static final byte[] EVERY_ROW = new byte[0];
    /** Takes the place of a removed block's hash once an earlier block is known to differ. */
    private static final byte[] REPLACED = new byte[0];

    private final long number;
    private final SlicedWrite slices;

    private RemovedBlocks(PrivateTables tables, long number) {
        this.number = number;
        this.slices = new SlicedWrite(tables);
    }

    static void abandonIfReplaced(PrivateTables tables, ValidatedBlock block) {
        byte[] removed = tables.chain
                .get(Table.NOTES, ChainKeys.removedBlock(block.number()))
                .orElse(REPLACED);
        if (!Arrays.equals(removed, REPLACED)
                && !Arrays.equals(
                        removed, BlockHash.ofHeader(block.block().getHeader()).toByteArray())) {
            LOG.warn(
                    "The channel's history has changed since the rollback: channel={} block={}. The private data of the removed"
                            + " blocks is discarded as other blocks take their place",
                    tables.channel,
                    block.number());
            tables.chain.run(new RemovedBlocks(tables, block.number())::abandon);
        }
    }

    /** The stored write sets of later blocks stay until their numbers are committed. Nobody is given them before that. */
    private void abandon(RocksTables open) throws RocksDBException {
        slices.add(
                0,
                changes -> changes.batch.deleteRange(
                        open.of(Table.NOTES),
                        ChainKeys.removedBlock(number + 1),
                        ChainKeys.removedBlock(Long.MAX_VALUE)));
        TableRows.each(open, Table.PRIVATE_SETS, EVERY_ROW, (key, set) -> {
            long block = PrivateRows.set(key).block();
            if (block > number) {
                slices.add(
                        0, changes -> changes.batch.put(open.of(Table.NOTES), ChainKeys.removedBlock(block), REPLACED));
            }
        });
        TableRows.each(open, Table.PRIVATE_MISSING, EVERY_ROW, (key, note) -> {
            SetId id = PrivateRows.set(key);
            if (id.block() >= number) {
                slices.add(note.length, changes -> changes.remove(id));
            }
        });
        TableRows.each(open, Table.PRIVATE_EXPIRIES, EVERY_ROW, (key, nothing) -> {
            if (PrivateRows.expiring(key).block() >= number) {
                slices.add(0, changes -> changes.batch.delete(open.of(Table.PRIVATE_EXPIRIES), key));
            }
        });
        slices.add(0, changes -> AcceptedLoss.endAt(changes.open, changes.batch, number));
        movePurgeMarks(open);
        slices.flush();
    }

    /** A removed purge has erased its key from the remaining blocks for good, and must spare the new blocks. */
    private void movePurgeMarks(RocksTables open) throws RocksDBException {
        Height endOfCommonBlocks = new Height(number - 1, EarlierCommit.END_OF_BLOCK);
        TableRows.each(open, Table.PRIVATE_KEYS, EVERY_ROW, (key, value) -> {
            if (Arrays.equals(value, PrivateRows.purged())
                    && PrivateRows.placeOfMention(key).block() >= number) {
                slices.add(0, changes -> {
                    changes.batch.delete(open.of(Table.PRIVATE_KEYS), key);
                    changes.batch.put(
                            open.of(Table.PRIVATE_KEYS), PrivateRows.mentionAt(key, endOfCommonBlocks), value);
                });
            }
        });
    }
}
