package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_ERASED_HEIGHT;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_ERASURES;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_LATE;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_PURGED_HEIGHT;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingCounts;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateParticipant;
import dev.grapevine.ledger.statedb.StateWrite;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables of one channel's private data, with what all their writers share. Writers hold the state's lock of commits. */
public final class PrivateTables implements StateParticipant {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateTables.class);

    final ChannelId channel;
    final RocksStateStore state;
    final BlockStore chain;
    final PrivateDataSettings settings;
    final TransientStore pushed;
    final MissingCounts counts = new MissingCounts();
    private final List<PrivateDataListener> listeners = new CopyOnWriteArrayList<>();
    final Meters.Counter late;
    final Meters.Counter erasures;
    private final Meters.Gauge purgedHeight;
    private final Meters.Gauge erasedHeight;
    final DeferredSets deferred = new DeferredSets(this);
    final RefusedReads refusedReads = new RefusedReads(this);

    /** The database's sequence number at which a {@link QueryCheck} has found all values of a collection. An unlisted loss removes the entry. */
    final Map<Space, AtomicLong> surveyed = new ConcurrentHashMap<>();

    /** The purges of the block that is being committed. */
    private @Nullable Purges purges;

    /** The last block that has purged a key since the ledger was opened or cleared; -1 if there is none. It is set before that block is written. */
    volatile long lastPurge = -1;

    /** When the last block was committed or, before that, when the ledger was opened. */
    volatile Instant quietSince;

    private final Predicate<Definition.Collection> kept;
    private final Supplier<Instant> clock;

    /** The tables of a peer, which keeps the collections that name its organisation. */
    public PrivateTables(
            ChannelId channel,
            RocksStateStore state,
            PrivateDataSettings settings,
            Meters meters,
            Supplier<Instant> clock) {
        this(channel, state, settings, meters, clock, collection -> collection.names(settings.organisation()));
    }

    PrivateTables(
            ChannelId channel,
            RocksStateStore state,
            PrivateDataSettings settings,
            Meters meters,
            Supplier<Instant> clock,
            Predicate<Definition.Collection> kept) {
        this.channel = channel;
        this.state = state;
        this.chain = state.chain();
        this.settings = settings;
        this.kept = kept;
        this.clock = clock;
        this.quietSince = clock.get();
        this.pushed = new TransientStore(channel, chain, settings.transientBytes(), meters);
        this.erasures = PRIVDATA_ERASURES.in(meters, channel.name());
        this.purgedHeight = PRIVDATA_PURGED_HEIGHT.in(meters, channel.name());
        this.erasedHeight = PRIVDATA_ERASED_HEIGHT.in(meters, channel.name());
        this.late = PRIVDATA_LATE.in(meters, channel.name());
        count();
    }

    @Override
    public void reopened() {
        deferred.reopened();
        surveyed.clear();
        count();
        // A scan that the failure has interrupted resumes, and sets that could not be stored are pulled again.
        tell(PrivateDataListener::listChanged);
    }

    private void count() {
        pushed.count();
        MissingScan.report(this);
        counts.load(chain);
    }

    /** Adds a listener; the result removes it. */
    Runnable listen(PrivateDataListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Tells all listeners; one that throws, or whose executor has ended, stops neither the others nor a commit. */
    void tell(Consumer<PrivateDataListener> event) {
        for (PrivateDataListener listener : listeners) {
            try {
                event.accept(listener);
            } catch (RuntimeException e) {
                LOG.debug("A private data listener threw an exception: channel={}", channel, e);
            }
        }
    }

    /** Whether this peer keeps the sets of a collection so defined. */
    boolean keeps(Definition.Collection collection) {
        return kept.test(collection);
    }

    boolean acceptsEveryLoss(Space collection) {
        return settings.acceptsEveryLoss(channel, collection);
    }

    /** Returns the first second of a period that ends now, as notes count it. An empty period has none. */
    long firstSecondOf(Duration past) {
        return past.isZero() ? Long.MAX_VALUE : now().minus(past).getEpochSecond();
    }

    Instant now() {
        return clock.get();
    }

    @Override
    public void prepare(ValidatedBlock block) {
        purges = PrivateCommit.prepare(this, block);
    }

    /** Adds to a block's batch what becomes of private data with the block. */
    @Override
    public void follow(StateWrite write) throws RocksDBException {
        if (write.isClearing()) {
            lastPurge = -1;
            surveyed.clear();
        }
        Optional<ValidatedBlock> block = write.block();
        if (block.isPresent()) {
            quietSince = now();
            Purges prepared = Objects.requireNonNull(purges);
            purges = null;
            add(write, changes -> new PrivateCommit(this, changes, block.get(), prepared).add());
        }
    }

    /** Does a step of the search for missing write sets in a ledger that has no upkeep. Returns false if nothing was left to do. */
    public boolean scanForMissing(CurrentState now) {
        return new MissingScan(this, () -> now).step();
    }

    /** A change of private data apart from a block. */
    interface Change {
        void add(PrivateBatch batch) throws RocksDBException;
    }

    void write(Change change) {
        state.write(write -> add(write, change));
    }

    private void add(StateWrite write, Change change) throws RocksDBException {
        PrivateBatch changes = new PrivateBatch(write, counts);
        change.add(changes);
        changes.counts.write(changes.batch);
    }

    void record(PrivateBatch changes, PurgeHeights heights) throws RocksDBException {
        heights.put(changes.open, changes.batch);
        publish(heights);
    }

    void publish(PurgeHeights heights) {
        purgedHeight.set((double) heights.purged());
        erasedHeight.set((double) heights.erased());
    }

    Optional<MissingNote> note(SetId set) {
        return chain.get(Table.PRIVATE_MISSING, PrivateRows.set(set)).map(MissingNote::parse);
    }

    /** A stored set, without purged keys; empty if the set is not here or has expired. */
    Optional<ByteString> set(SetId set) {
        return chain.get(Table.PRIVATE_SETS, PrivateRows.set(set)).map(UnsafeByteOperations::unsafeWrap);
    }
}
