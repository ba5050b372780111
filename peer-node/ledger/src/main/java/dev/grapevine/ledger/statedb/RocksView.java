package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.StoreView;
import java.io.IOException;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/** The world state and its indexes as they were at one moment. */
final class RocksView implements StoreView {
    private final ChannelDatabase.Hold hold;
    private final Snapshot moment;
    private final ReadOptions options;

    RocksView(ChannelDatabase.Hold hold) {
        this.hold = hold;
        this.moment = hold.tables().db().getSnapshot();
        // A full scan must not push other readers' data out of the cache.
        this.options = new ReadOptions().setSnapshot(moment).setFillCache(false);
    }

    @Override
    public Savepoint savepoint() {
        return hold.use(
                open -> StateNotes.savepoint(open.db().get(open.of(Table.NOTES), options, StateNotes.SAVEPOINT)));
    }

    /** Told of one entry of a table. */
    private interface Row {
        void read(byte[] key, byte[] value) throws IOException;
    }

    private void rows(Table table, Row row) throws IOException {
        try (RocksIterator rows = hold.tables().db().newIterator(hold.tables().of(table), options)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                row.read(rows.key(), rows.value());
            }
            hold.run(open -> rows.status());
        }
    }

    @Override
    public void entries(Visitor<StateRecord> visitor) throws IOException {
        rows(
                Table.STATE,
                (key, value) -> visitor.visit(
                        new StateRecord(StateKeys.space(key), StateKeys.key(key), StateKeys.entry(value))));
    }

    @Override
    public void transactionIds(Visitor<ByteString> visitor) throws IOException {
        long height = savepoint().height();
        rows(Table.IDS, (key, place) -> {
            // Blocks that wait for their validation have theirs in the index, too.
            if (ChainKeys.isBefore(place, height)) {
                visitor.visit(Keys.transactionId(key));
            }
        });
    }

    @Override
    public void collections(Visitor<CollectionsRecord> visitor) throws IOException {
        rows(
                Table.COLLECTIONS,
                (key, value) ->
                        visitor.visit(new CollectionsRecord(ByteString.copyFrom(key), ByteString.copyFrom(value))));
    }

    @Override
    public void close() {
        options.close();
        hold.tables().db().releaseSnapshot(moment);
        moment.close();
        hold.close();
    }
}
