package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import java.nio.charset.StandardCharsets;
import org.rocksdb.RocksDBException;

/**
 * The height below which an administrator has accepted the loss of a collection's private data. Reads then omit that data instead of failing.
 * The write sets stay on the list of missing ones, so the peer still takes them if they turn up.
 */
final class AcceptedLoss {
    private static final byte[] ROWS = "accepted-loss/".getBytes(StandardCharsets.UTF_8);

    private AcceptedLoss() {}

    private static byte[] row(Space collection) {
        return PrivateRows.join(ROWS, collection.qualifiedName().toByteArray());
    }

    /** Returns the height, or 0 if no loss was accepted. */
    static long below(RocksTables open, Space collection) throws RocksDBException {
        byte[] height = TableRows.get(open, Table.NOTES, row(collection));
        return height == null ? 0 : Keys.number(height);
    }

    static boolean covers(ChannelDatabase database, SetId set) {
        return set.block() < database.use(open -> below(open, set.collection()));
    }

    /** The missing write sets must be counted anew in the same batch. */
    static void put(PrivateBatch changes, Space collection, long height) throws RocksDBException {
        changes.batch.put(changes.open.of(Table.NOTES), row(collection), Keys.number(height));
    }

    /** Withdraws the acceptance for the blocks from {@code first} on, because other blocks take their place. */
    static void endAt(PrivateBatch changes, long first) throws RocksDBException {
        TableRows.each(changes.open, Table.NOTES, ROWS, (row, height) -> {
            if (Keys.number(height) > first) {
                changes.batch.put(changes.open.of(Table.NOTES), row, Keys.number(first));
            }
        });
    }
}
