package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * All tables of a channel as they were at one moment. A simulation may take half a minute and pass through many threads, so nothing but
 * RocksDB's snapshot is held between two reads: commits go on, and the database can be closed or reopened at any time. Close it.
 */
public final class StateSnapshot implements AutoCloseable {
    /** The number of results that a query reads in one go. */
    static final int CHUNK = 100;

    /** A chunk ends early once its results have this size. */
    static final int CHUNK_BYTES = 1 << 20;

    private final BlockStore chain;
    private final RocksTables tables;
    private final Snapshot snapshot;
    private final SnapshotHeights heights;
    private volatile long height = -1;
    private volatile boolean closed;

    StateSnapshot(BlockStore chain, SnapshotHeights heights) {
        this.heights = heights;
        this.chain = chain;
        try (ChannelDatabase.Hold hold = chain.hold()) {
            this.tables = hold.tables();
            this.snapshot = tables.db().getSnapshot();
        }
    }

    /** A read of the tables. It sees the snapshot if it passes the options to RocksDB, and must close its iterators before it returns. */
    public interface Read<T> {
        T from(RocksTables open, ReadOptions options) throws RocksDBException;
    }

    /** Runs a read; throws an {@link EndorsementException} if the snapshot is closed, or has ended with a reopening of the database. */
    public <T> T read(Read<T> action) {
        if (closed) {
            // RocksDB would read freed memory.
            throw new EndorsementException("the simulation has ended");
        }
        return chain.use(open -> {
            if (open != tables) {
                throw new EndorsementException("this peer's ledger was reopened during the simulation; try again");
            }
            try (ReadOptions options = new ReadOptions().setSnapshot(snapshot)) {
                return action.from(open, options);
            }
        });
    }

    /** The value of a row, if there is one. */
    public Optional<byte[]> get(Table table, byte[] key) {
        return read((open, options) -> Optional.ofNullable(open.db().get(open.of(table), options, key)));
    }

    /** The entry of a public key or of a key's hash. */
    public Optional<StateEntry> entry(Space space, ByteString key) {
        return get(Table.STATE, StateKeys.entry(space, key)).map(StateKeys::entry);
    }

    /** The number of blocks in the state. */
    public long height() {
        if (height < 0) {
            long sequence = read((open, options) -> snapshot.getSequenceNumber());
            height = heights.of(
                    tables,
                    sequence,
                    () -> StateNotes.savepoint(
                                    get(Table.NOTES, StateNotes.SAVEPOINT).orElse(null))
                            .height());
        }
        return height;
    }

    /** As {@link WorldState#scan}. The rows are read in chunks, so that no iterator stays open while a chaincode thinks. */
    KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
        return new EntryCursor() {
            private Iterator<KeyedEntry> chunk = Collections.emptyIterator();
            private @Nullable ByteString rest = start;

            @Override
            protected @Nullable KeyedEntry fetch() {
                ByteString from = rest;
                if (!chunk.hasNext() && from != null) {
                    chunk = read((open, options) -> {
                        try (StateCursor rows = new StateCursor(chain.hold(), options, namespace, from, end)) {
                            List<KeyedEntry> found = rows.take(CHUNK, CHUNK_BYTES);
                            rest = rows.next() ? rows.key() : null;
                            return found.iterator();
                        }
                    });
                }
                return chunk.hasNext() ? chunk.next() : null;
            }

            @Override
            public void close() {
                super.close();
                chunk = Collections.emptyIterator();
                rest = null;
            }
        };
    }

    /** A snapshot ends with its database. */
    @Override
    public void close() {
        chain.ifOpen(open -> {
            if (open == tables && !closed) {
                open.db().releaseSnapshot(snapshot);
            }
        });
        closed = true;
    }
}
