package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.Optional;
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
    static final int CHUNK_BYTES = ReadTurns.SMALL_VALUE;

    private final BlockStore chain;
    private final RocksTables tables;
    private final Snapshot snapshot;
    private final SnapshotHeights heights;
    private final ReadTurns turns = new ReadTurns();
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

    public ReadTurns turns() {
        return turns;
    }

    /** The value of a row, if there is one. */
    public Optional<byte[]> get(Table table, byte[] key) {
        return read((open, options) -> Optional.ofNullable(new SizedRows(turns::admit).get(open, options, table, key)));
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

    /** As {@link WorldState#scan}. */
    KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
        return new SnapshotScan(chain, this, namespace, start, end);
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
        turns.release();
    }
}
