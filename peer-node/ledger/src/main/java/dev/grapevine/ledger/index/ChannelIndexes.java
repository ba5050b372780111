package dev.grapevine.ledger.index;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_INDEXES_BUILDING;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.SnapshotReaders;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The indexes of one channel, and the readers that use them. Safe from any thread.
 *
 * <p>RocksDB copies the first and the last key of each file into its manifest, where a purge could not reach them. The indexes for rich queries
 * on a collection do need plaintext keys, because they must be ordered. So every write to their table includes two fixed rows that sort first and
 * last, and only these reach the manifest. The table has one level, so that no compaction splits a file. A separate database for the indexes
 * could not be written atomically with the block.
 */
public final class ChannelIndexes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelIndexes.class);

    private final ChannelId channel;
    private final JsonLibrary library;
    private final int batchSize;
    private final QueryReports reports;
    private final Executor builds;
    private final IndexCatalog catalog;
    private final IndexBuilder builder;
    /** Null unless the channel's Go peers use CouchDB. */
    private final @Nullable CachedReads reads;

    private final Meters.Gauge building;
    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile boolean closed;
    /** Every query repeats a failed build, and only the first failure is logged. */
    private volatile boolean failing;

    /**
     * Registers with a state, behind the participant that reports private values. Indexes that exist are maintained whatever the state database
     * is, so that they are right when CouchDB is configured again.
     *
     * @param rules the current ones. An index that was built for another JSON library is built again
     * @param builds runs the builds, one task at a time; it may block on the disk
     */
    public ChannelIndexes(
            ChannelId channel,
            RocksStateStore state,
            StateDatabase database,
            FabricRules rules,
            QuerySettings settings,
            Meters meters,
            Executor builds) {
        this.channel = channel;
        this.library = JsonLibrary.of(rules);
        this.batchSize = settings.batchSize();
        this.reports = new QueryReports(channel, meters);
        this.builds = builds;
        this.building = LEDGER_INDEXES_BUILDING.in(meters, channel.name());
        this.catalog = new IndexCatalog(state.chain().use(IndexNotes::declarations), this::build);
        MaintainedIndexes maintained = new MaintainedIndexes(state, this::resume);
        this.builder = new IndexBuilder(channel, state, catalog, maintained, library);
        this.reads =
                database == StateDatabase.COUCHDB ? new CachedReads(channel, state, settings.cache(), library) : null;
        state.register(maintained);
        if (reads != null) {
            state.register(reads);
        }
    }

    /** Resumes the builds that a stop or a disk error has interrupted. */
    public void resume() {
        if (!catalog.all().isEmpty() || !builder.incomplete().isEmpty()) {
            build();
        }
    }

    public IndexCatalog catalog() {
        return catalog;
    }

    JsonLibrary library() {
        return library;
    }

    private void build() {
        if (!changed.getAndSet(true)) {
            builds.execute(this::work);
        }
    }

    private void work() {
        try {
            while (!closed) {
                if (changed.getAndSet(false)) {
                    builder.reconcile();
                }
                List<StoredIndex> incomplete = builder.incomplete();
                building.set(incomplete.size());
                if (incomplete.isEmpty()) {
                    failing = false;
                    return;
                }
                builder.buildSlice(incomplete.get(0));
            }
        } catch (RuntimeException e) {
            if (!closed && !failing) {
                failing = true;
                LOG.warn(
                        "Index build failed; it resumes when the disk works again, or with the next query that needs the index: channel={}",
                        channel,
                        e);
            }
        }
    }

    /** A query has had to do without an index. */
    void missed(StoredIndex index) {
        if (index.definition().isPrimary()) {
            builder.orderKeys(index.space());
        }
        build();
    }

    void executed(Space space, QueryExecution execution) {
        if (catalog.of(space.namespace().toStringUtf8()).equals(IndexCatalog.Declaration.NONE)) {
            reports.countForOtherChaincode(execution);
        } else {
            reports.report(space, execution);
        }
    }

    /** The readers of a snapshot, given its private values without any index. */
    public SnapshotReaders readers(StateSnapshot snapshot, PrivateValues privateValues) {
        return new SnapshotReaders(
                new OrderedPrivateValues(snapshot, privateValues),
                Optional.ofNullable(reads).map(cached -> new CouchDbState(snapshot, privateValues, cached)));
    }

    /** Reads ranges of private keys from the collection's primary index, once that is built. */
    private final class OrderedPrivateValues implements PrivateValues {
        private final StateSnapshot snapshot;
        private final PrivateValues unordered;

        OrderedPrivateValues(StateSnapshot snapshot, PrivateValues unordered) {
            this.snapshot = snapshot;
            this.unordered = unordered;
        }

        @Override
        public @Nullable StateEntry get(Space collection, ByteString key) {
            return unordered.get(collection, key);
        }

        @Override
        public KeyCursor scan(Space collection, ByteString start, ByteString end) {
            return new StoredDocuments(ChannelIndexes.this, snapshot, collection, unordered)
                    .range(start, end)
                    .orElseGet(() -> unordered.scan(collection, start, end));
        }
    }

    private final class CouchDbState implements DocumentState {
        private final StateSnapshot snapshot;
        private final PrivateValues privateValues;
        private final CachedReads cached;

        CouchDbState(StateSnapshot snapshot, PrivateValues privateValues, CachedReads cached) {
            this.snapshot = snapshot;
            this.privateValues = privateValues;
            this.cached = cached;
        }

        @Override
        public Documents in(Space space) {
            return new StoredDocuments(ChannelIndexes.this, snapshot, space, privateValues);
        }

        @Override
        public ByteString readByKey(Space space, ByteString key, StateEntry entry) {
            return cached.read(space, key, entry);
        }

        @Override
        public JsonLibrary library() {
            return library;
        }

        @Override
        public int batchSize() {
            return batchSize;
        }

        @Override
        public IndexCatalog catalog() {
            return catalog;
        }
    }

    /** Stops building after the current slice. */
    @Override
    public void close() {
        closed = true;
    }
}
