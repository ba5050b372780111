package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.time.Instant;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Erases purged data from a copy of a database that nobody else uses, so that neither a reader nor a recent push is in the way. */
public final class CopyErasure {
    private CopyErasure() {}

    /** Returns whether the files of a database may hold purged data. */
    public static boolean isNeeded(RocksDB database) throws RocksDBException {
        return Erasure.isOrdered(database);
    }

    /** Returns how much the erasure may write, which is all private data. */
    public static long mostBytes(BlockStore copy) {
        return copy.use(open -> {
            long bytes = 0;
            for (Table table :
                    List.of(Table.TRANSIENT, Table.PRIVATE_INDEXES, Table.PRIVATE_SETS, Table.PRIVATE_KEYS)) {
                bytes += open.db().getLongProperty(open.of(table), "rocksdb.total-sst-files-size");
            }
            return bytes;
        });
    }

    /** Rewrites the files. The copy loses the uncommitted write sets that name purged keys. */
    public static void run(ChannelId channel, BlockStore copy) {
        RocksStateStore state = new RocksStateStore(copy);
        PrivateTables tables = new PrivateTables(
                channel,
                state,
                new PrivateDataSettings(new MspId("backup"), Integer.MAX_VALUE),
                Meters.NONE,
                Instant::now);
        try (Erasure erasure = new Erasure(tables)) {
            if (erasure.orderWhatIsDue(false)) {
                // The deferred write sets of the last block are committed, although they are still in the transient
                // store.
                var unused = erasure.rewrite(push -> state.hasTransaction(
                        PrivateRows.transactionOfNote(push.row().toByteArray())));
            }
        }
    }
}
