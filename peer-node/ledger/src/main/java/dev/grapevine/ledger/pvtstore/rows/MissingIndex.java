package dev.grapevine.ledger.pvtstore.rows;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/** Lists the missing write sets by collection, so that a query reads only those of its own collection. */
public final class MissingIndex {
    private static final byte[] ROWS = "missing-in/".getBytes(StandardCharsets.UTF_8);
    private static final byte[] NOTHING = new byte[0];
    private static final int PAGE = 10_000;

    private MissingIndex() {}

    public interface Visitor {
        /** Returns whether to go on. */
        boolean visit(SetId id, MissingNote note) throws RocksDBException;
    }

    private static byte[] row(SetId id) {
        return PrivateRows.join(
                ROWS, StateKeys.entry(id.collection(), ByteString.copyFrom(PrivateRows.place(id.place()))));
    }

    public static void add(RocksTables open, WriteBatch batch, SetId id) throws RocksDBException {
        batch.put(open.of(Table.NOTES), row(id), NOTHING);
    }

    public static void remove(RocksTables open, WriteBatch batch, SetId id) throws RocksDBException {
        batch.delete(open.of(Table.NOTES), row(id));
    }

    /** Adds all missing write sets. */
    static void fill(ChannelDatabase database) {
        List<byte[]> page = page(database, NOTHING);
        while (!page.isEmpty()) {
            List<byte[]> keys = page;
            database.write((open, batch) -> {
                for (byte[] key : keys) {
                    add(open, batch, PrivateRows.set(key));
                }
            });
            page = page(database, PrivateRows.join(keys.get(keys.size() - 1), new byte[1]));
        }
    }

    private static List<byte[]> page(ChannelDatabase database, byte[] from) {
        return database.use(open -> TableRows.keys(open, Table.PRIVATE_MISSING, NOTHING, from, PAGE));
    }

    /**
     * Visits the missing write sets of a collection whose loss is not accepted, the newest first. Their number ends the walk, before it gets to
     * the tombstones of all the write sets that have arrived.
     */
    public static void walk(RocksTables open, ReadOptions snapshot, Space collection, Visitor visitor)
            throws RocksDBException {
        long left = MissingCounts.outstanding(open, snapshot, collection);
        if (left == 0) {
            return;
        }
        byte[] prefix = PrivateRows.join(ROWS, StateKeys.entry(collection, ByteString.EMPTY));
        try (Slice lower = new Slice(prefix);
                Slice upper = new Slice(TableRows.successor(prefix));
                ReadOptions bounded = new ReadOptions(snapshot);
                RocksIterator rows = open.db()
                        .newIterator(
                                open.of(Table.NOTES),
                                bounded.setIterateLowerBound(lower).setIterateUpperBound(upper))) {
            for (rows.seekToLast(); rows.isValid(); rows.prev()) {
                SetId id = new SetId(StateKeys.place(rows.key()), collection);
                // An earlier release leaves the row of a write set that has arrived.
                byte[] note = open.db().get(open.of(Table.PRIVATE_MISSING), snapshot, PrivateRows.set(id));
                if (note != null && (!visitor.visit(id, MissingNote.parse(note)) || --left == 0)) {
                    break;
                }
            }
            rows.status();
        }
    }
}
