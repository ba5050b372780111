package dev.grapevine.ledger.pvtstore.rows;

import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import java.nio.charset.StandardCharsets;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The height below which an administrator has accepted the loss of a collection's private data. Reads then omit that data instead of failing.
 * The write sets stay on the list of missing ones, so the peer still takes them if they turn up.
 */
public final class AcceptedLoss {
    private static final byte[] ROWS = "accepted-loss/".getBytes(StandardCharsets.UTF_8);

    private AcceptedLoss() {}

    private static byte[] row(Space collection) {
        return PrivateRows.join(ROWS, collection.qualifiedName().toByteArray());
    }

    /** Returns the height, or 0 if no loss was accepted. */
    public static long below(RocksTables open, Space collection) throws RocksDBException {
        byte[] height = TableRows.get(open, Table.NOTES, row(collection));
        return height == null ? 0 : Keys.number(height);
    }

    public static boolean covers(ChannelDatabase database, SetId set) {
        return set.block() < database.use(open -> below(open, set.collection()));
    }

    /** The missing write sets must be counted anew in the same batch. */
    public static void put(RocksTables open, WriteBatch batch, Space collection, long height) throws RocksDBException {
        batch.put(open.of(Table.NOTES), row(collection), Keys.number(height));
    }

    /** Withdraws the acceptance for the blocks from {@code first} on, because other blocks take their place. */
    public static void endAt(RocksTables open, WriteBatch batch, long first) throws RocksDBException {
        TableRows.each(open, Table.NOTES, ROWS, (row, height) -> {
            if (Keys.number(height) > first) {
                batch.put(open.of(Table.NOTES), row, Keys.number(first));
            }
        });
    }
}
