package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.PastWrite;
import dev.grapevine.ledger.simulator.PrivateCursor;
import dev.grapevine.ledger.simulator.PrivateValue;
import dev.grapevine.ledger.simulator.PrivateValues;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.Sha256;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/**
 * The ledger after one block, in a snapshot of the database. A transaction may take half a minute and go through many threads, so nothing but the
 * snapshot is kept between two reads: commits go on, and the database can be closed or opened anew at any time.
 */
final class RocksMoment implements LedgerMoment {
    /** Entries that a scan reads in one go. */
    private static final int CHUNK = 100;

    /** A chunk ends early once its values have so many bytes. */
    private static final int CHUNK_BYTES = 1 << 20;

    private final BlockStore chain;
    private final Object build;
    private final Predicate<ByteString> metadataUsers;
    private final PrivateValues privateValues;
    private final StateDatabase database;
    private final RocksTables tables;
    private final Snapshot snapshot;
    private final long height;

    /**
     * @param build as in {@link StateRevision}
     * @param metadataUsers which chaincodes have ever used metadata, now or after this moment
     */
    RocksMoment(
            BlockStore chain,
            Object build,
            SnapshotHeights heights,
            Predicate<ByteString> metadataUsers,
            PrivateValues privateValues,
            StateDatabase database) {
        this.database = database;
        this.chain = chain;
        this.build = build;
        this.privateValues = privateValues;
        this.metadataUsers = metadataUsers;
        record Taken(RocksTables tables, Snapshot snapshot, long sequence) {}
        Taken taken = chain.use(open -> {
            Snapshot now = open.db().getSnapshot();
            return new Taken(open, now, now.getSequenceNumber());
        });
        this.tables = taken.tables();
        this.snapshot = taken.snapshot();
        this.height = heights.of(tables, taken.sequence(), this::readHeight);
    }

    private long readHeight() {
        return read((open, options) ->
                        StateNotes.savepoint(open.db().get(open.of(Table.NOTES), options, StateNotes.SAVEPOINT)))
                .height();
    }

    private interface Read<T> {
        T from(RocksTables open, ReadOptions options) throws RocksDBException;
    }

    private <T> T read(Read<T> action) {
        return chain.use(open -> {
            if (open != tables) {
                throw new EndorsementException("the ledger of this peer was opened anew meanwhile; ask again");
            }
            try (ReadOptions options = new ReadOptions().setSnapshot(snapshot)) {
                return action.from(open, options);
            }
        });
    }

    @Override
    public long height() {
        return height;
    }

    @Override
    public StateDatabase database() {
        return database;
    }

    @Override
    public Object revision() {
        return new StateRevision(build, height);
    }

    @Override
    public @Nullable StateEntry get(Space space, ByteString key) {
        byte[] value =
                read((open, options) -> open.db().get(open.of(Table.STATE), options, StateKeys.entry(space, key)));
        return value == null ? null : StateKeys.entry(value);
    }

    @Override
    public @Nullable Height version(Space space, ByteString key) {
        StateEntry entry = get(space, key);
        return entry == null ? null : entry.version();
    }

    @Override
    public boolean hasMetadata(ByteString namespace) {
        return metadataUsers.test(namespace);
    }

    @Override
    public KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
        byte[] limit = end.isEmpty() ? StateKeys.end(namespace) : StateKeys.entry(namespace, end);
        return new Chunks(StateKeys.entry(namespace, start), limit);
    }

    private record Row(ByteString key, StateEntry entry) {}

    /** Reads the rows of a range in chunks, so that no iterator stays open while a chaincode thinks. */
    private final class Chunks implements KeyCursor {
        private final byte[] limit;
        private byte @Nullable [] from;
        private List<Row> rows = List.of();
        private int at = -1;

        Chunks(byte[] start, byte[] limit) {
            this.from = start;
            this.limit = limit;
        }

        @Override
        public boolean next() {
            at++;
            if (at == rows.size() && from != null) {
                rows = chunk(from);
                at = 0;
            }
            return at < rows.size();
        }

        private List<Row> chunk(byte[] start) {
            return read((open, options) -> {
                List<Row> found = new ArrayList<>();
                try (RocksIterator entries = open.db().newIterator(open.of(Table.STATE), options)) {
                    entries.seek(start);
                    long bytes = 0;
                    while (found.size() < CHUNK
                            && bytes < CHUNK_BYTES
                            && entries.isValid()
                            && isBeforeLimit(entries.key())) {
                        byte[] value = entries.value();
                        bytes += value.length;
                        found.add(new Row(StateKeys.key(entries.key()), StateKeys.entry(value)));
                        entries.next();
                    }
                    from = entries.isValid() && isBeforeLimit(entries.key()) ? entries.key() : null;
                    entries.status();
                }
                return found;
            });
        }

        private boolean isBeforeLimit(byte[] key) {
            return Arrays.compareUnsigned(key, limit) < 0;
        }

        @Override
        public ByteString key() {
            return rows.get(at).key();
        }

        @Override
        public Height version() {
            return rows.get(at).entry().version();
        }

        @Override
        public StateEntry entry() {
            return rows.get(at).entry();
        }

        @Override
        public void close() {
            from = null;
            rows = List.of();
        }
    }

    @Override
    public @Nullable PrivateValue privateValue(Space collection, ByteString key) {
        ByteString keyHash = Sha256.of(key);
        StateEntry hash = get(collection, keyHash);
        Optional<ByteString> value = read((open, options) -> Optional.ofNullable(
                        open.db().get(open.of(Table.PRIVATE_KEYS), options, StateKeys.entry(collection, keyHash))))
                .map(StateKeys::privateValue);
        // A value that was missing at this moment may have arrived since.
        return hash != null && value.map(Sha256::of).equals(Optional.of(hash.value()))
                ? new PrivateValue(value.orElseThrow(), hash.version())
                : privateValues.get(collection, key);
    }

    @Override
    public PrivateCursor scanPrivate(Space collection, ByteString start, ByteString end) {
        return privateValues.scan(collection, start, end);
    }

    @Override
    public Iterator<PastWrite> history(ByteString chaincode, ByteString key) {
        Space space = Space.ofPublic(chaincode);
        return read((open, options) -> RocksStateStore.places(open, options, space, key, Integer.MAX_VALUE)).stream()
                .map(place -> past(chain.modification(space, key, place)))
                .iterator();
    }

    private static PastWrite past(KeyModification change) {
        Instant time = change.timestamp();
        return new PastWrite(
                change.transactionId(),
                change.value(),
                Timestamp.newBuilder()
                        .setSeconds(time.getEpochSecond())
                        .setNanos(time.getNano())
                        .build(),
                change.isDeletion());
    }

    /** A snapshot ends with its database. */
    @Override
    public void close() {
        chain.ifOpen(open -> {
            if (open == tables) {
                open.db().releaseSnapshot(snapshot);
            }
        });
    }
}
