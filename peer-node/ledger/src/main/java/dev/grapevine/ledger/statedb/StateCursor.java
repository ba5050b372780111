package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.StateEntry;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** A pass over consecutive public keys of a chaincode. */
final class StateCursor implements KeyCursor {
    private static final byte[] NO_ROOM = new byte[1];

    private final ChannelDatabase.Hold hold;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator entries;
    private boolean started;

    /** @param options are closed with the cursor, as the hold is */
    StateCursor(
            ChannelDatabase.Hold hold, ReadOptions options, ByteString namespace, ByteString start, ByteString end) {
        this.hold = hold;
        this.end = new Slice(end.isEmpty() ? StateKeys.end(namespace) : StateKeys.entry(namespace, end));
        this.options = options.setIterateUpperBound(this.end);
        this.entries = hold.tables().db().newIterator(hold.tables().of(Table.STATE), options);
        entries.seek(StateKeys.entry(namespace, start));
    }

    @Override
    public boolean next() {
        if (started && entries.isValid()) {
            entries.next();
        }
        started = true;
        return entries.isValid() || atEnd();
    }

    /** An iterator stops at the end, and where the disk fails. */
    private boolean atEnd() {
        hold.run(open -> entries.status());
        return false;
    }

    @Override
    public ByteString key() {
        return StateKeys.key(entries.key());
    }

    /** The size of the entry, which is not copied for this. */
    int rowSize() {
        return entries.value(NO_ROOM);
    }

    @Override
    public Height version() {
        return StateKeys.version(entries.value());
    }

    @Override
    public StateEntry entry() {
        return StateKeys.entry(entries.value());
    }

    @Override
    public void close() {
        entries.close();
        options.close();
        end.close();
        hold.close();
    }
}
