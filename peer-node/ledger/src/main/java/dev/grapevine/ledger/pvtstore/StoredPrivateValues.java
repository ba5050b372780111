package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.proto.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/**
 * The private values that belong to a snapshot of the state. A value counts if its hash is the one that the snapshot has, whatever the
 * versions. A block is committed without waiting for its private data, so such a value may also reach the database after the snapshot was
 * taken. One thread at a time.
 *
 * <p>If the peer lacks more than 10,000 write sets that are younger than {@code pullRetryThreshold}, range and rich
 * queries fail in every collection of the channel.
 */
final class StoredPrivateValues implements PrivateValues {
    /** How long a simulation waits for private data that is being pulled. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A private write set that has been missing for longer is not about to arrive. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    /** A query looks at this many of the newest missing write sets, and fails if there are more recent ones. */
    private static final int MAX_RECENT = 10_000;

    private final PrivateTables tables;
    private final StateSnapshot snapshot;
    private final long freshSince;
    private final long heldSince;
    private final boolean importing;
    private final Set<SetId> awaited = new HashSet<>();

    StoredPrivateValues(PrivateTables tables, StateSnapshot snapshot) {
        this(tables, snapshot, FRESH, tables.settings.pullRetryThreshold());
    }

    /**
     * @param fresh for how long after a write set has gone missing a read waits for it
     * @param held for how long a Go peer would hold the commit for it
     */
    StoredPrivateValues(PrivateTables tables, StateSnapshot snapshot, Duration fresh, Duration held) {
        this.tables = tables;
        this.snapshot = snapshot;
        this.freshSince = firstSecondOf(fresh);
        this.heldSince = firstSecondOf(held);
        this.importing = tables.chain.conditions().has(Condition.IMPORTING);
    }

    private long firstSecondOf(Duration past) {
        return past.isZero() ? Long.MAX_VALUE : tables.now().minus(past).getEpochSecond();
    }

    /** The entry of a private key with its plain value; empty if the key does not exist or the snapshot lacks its value. */
    Optional<StateEntry> stored(Space collection, ByteString key) {
        ByteString keyHash = Sha256.of(key);
        return snapshot.get(Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash))
                .flatMap(row -> matching(collection, keyHash, PrivateRows.valueOf(row)));
    }

    private Optional<StateEntry> matching(Space collection, ByteString keyHash, ByteString value) {
        return snapshot.entry(collection, keyHash)
                .filter(hashed -> hashed.value().equals(Sha256.of(value)))
                .map(hashed ->
                        unlessPurged(collection, keyHash, new StateEntry(value, hashed.metadata(), hashed.version())));
    }

    /** A purged value must not be served from an older snapshot. The read fails, since leaving the key out would falsify the result. */
    StateEntry unlessPurged(Space collection, ByteString keyHash, StateEntry entry) {
        long lastPurge = tables.lastPurge;
        if (lastPurge >= entry.version().block()
                && lastPurge >= snapshot.height()
                && tables.chain.use(
                        open -> !PrivateBatch.purgedSince(open, collection, Set.of(keyHash), entry.version())
                                .isEmpty())) {
            throw new ReadRefusedException(
                    "a key of collection " + collection + " was purged while it was being read; try again");
        }
        return entry;
    }

    @Override
    public @Nullable StateEntry get(Space collection, ByteString key) {
        return stored(collection, key).or(() -> late(collection, key)).orElse(null);
    }

    /** Looks for a value that has arrived since the snapshot: in the key's row or, if that was overwritten meanwhile, in the write set. */
    private Optional<StateEntry> late(Space collection, ByteString key) {
        ByteString keyHash = Sha256.of(key);
        return snapshot.entry(collection, keyHash).flatMap(hashed -> {
            SetId set = new SetId(hashed.version(), collection);
            await(Set.of(set));
            return tables.chain
                    .get(Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash))
                    .flatMap(row -> matching(collection, keyHash, PrivateRows.valueOf(row)))
                    .or(() -> entries(collection, arrived(set), key::equals)
                            .map(KeyedEntry::entry)
                            .findFirst());
        });
    }

    /** The write set as it is stored by now; an empty one if it is still missing. */
    private PrivateSet arrived(SetId set) {
        return tables.set(set).flatMap(PrivateSet::read).orElse(PrivateSet.EMPTY);
    }

    /** The wanted keys of a write set, as far as the snapshot has the hashes of their values. */
    private Stream<KeyedEntry> entries(Space collection, PrivateSet set, Predicate<ByteString> wanted) {
        return set.writes().stream()
                .filter(write -> wanted.test(write.key()))
                .flatMap(
                        write -> matching(collection, write.keyHash(), write.value())
                                .map(entry -> new KeyedEntry(write.key(), entry))
                                .stream());
    }

    /**
     * Has the caller retry when those of the write sets that are being pulled have arrived, once for each set. A Go peer would have held the
     * commit back for them, so applications read right after a commit and expect the values to be there.
     */
    private void await(Set<SetId> sets) {
        Set<SetId> lacking = ConcurrentHashMap.newKeySet();
        sets.stream().filter(awaited::add).forEach(lacking::add);
        if (lacking.isEmpty()) {
            return;
        }
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        Runnable stop = tables.listen(new PrivateDataListener() {
            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                if (lacking.remove(set) && lacking.isEmpty()) {
                    ready.complete(true);
                }
            }
        });
        CompletableFuture<Boolean> unused = ready.completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((arrived, failure) -> stop.run());
        // The notes are read after the listener is in place, so that no arrival falls between the two.
        lacking.removeIf(set ->
                tables.note(set).filter(note -> note.since() >= freshSince).isEmpty());
        if (!lacking.isEmpty()) {
            throw new RetryLaterException(Simulator.NOT_AVAILABLE, ready);
        }
        ready.complete(true);
    }

    @Override
    public void requireNotPurged(Space collection, KeyedEntry found) {
        StateEntry unused = unlessPurged(collection, Sha256.of(found.key()), found.entry());
    }

    @Override
    public List<KeyedEntry> arrivedLate(Space collection) {
        if (importing) {
            throw incomplete(collection, "the Go peer's private data is still being imported");
        }
        Map<SetId, MissingNote> missing = recentlyMissing(collection);
        await(missing.keySet());
        List<KeyedEntry> late = new ArrayList<>();
        missing.forEach((id, note) -> {
            PrivateSet set = arrived(id);
            // A set lacks keys, too, if they were purged or have expired since the snapshot was taken.
            if (note.since() >= heldSince
                    && !set.keyHashes().containsAll(note.expected().writes().keySet())) {
                throw incomplete(collection, "the write set of transaction " + id.place() + " has not arrived");
            }
            entries(collection, set, key -> true).forEach(late::add);
        });
        return late;
    }

    /** The gateway tries another peer when it reads the first words. */
    private static EndorsementException incomplete(Space collection, String cause) {
        return new EndorsementException(Simulator.NOT_AVAILABLE + ": " + cause + ", so a query of collection "
                + collection + " could miss keys; try again");
    }

    @Override
    public KeyCursor scan(Space collection, ByteString start, ByteString end) {
        PrivateRange range = new PrivateRange(this, snapshot, collection, start, end);
        arrivedLate(collection).stream()
                .filter(entry -> range.covers(entry.key()))
                .forEach(range::addLate);
        return range;
    }

    /** The write sets of a collection that had recently gone missing when the snapshot was taken. */
    private Map<SetId, MissingNote> recentlyMissing(Space collection) {
        long since = Math.min(freshSince, heldSince);
        return snapshot.read((open, options) -> {
            Map<SetId, MissingNote> sets = new TreeMap<>();
            try (RocksIterator notes = open.db().newIterator(open.of(Table.PRIVATE_MISSING), options)) {
                // A rebuild or a rollback leaves the notes of later blocks.
                notes.seekForPrev(Keys.number(snapshot.height()));
                for (int seen = 0; seen < MAX_RECENT && isSince(notes, since); seen++) {
                    SetId set = PrivateRows.set(notes.key());
                    if (set.collection().equals(collection)) {
                        sets.put(set, MissingNote.parse(notes.value()));
                    }
                    notes.prev();
                }
                notes.status();
                if (isSince(notes, heldSince)) {
                    throw incomplete(collection, "more than " + MAX_RECENT + " recent write sets have not arrived");
                }
            }
            return sets;
        });
    }

    private static boolean isSince(RocksIterator notes, long second) {
        return notes.isValid() && MissingNote.since(notes.value()) >= second;
    }
}
