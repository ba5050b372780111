package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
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
import java.util.Optional;
import java.util.Set;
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
 */
final class StoredPrivateValues implements PrivateValues {
    /** How long a simulation waits for private data that is being pulled. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A private write set that has been missing for longer is not about to arrive. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    /** A range query looks at this many of the newest missing write sets. */
    private static final int MAX_FRESH = 10_000;

    private final PrivateTables tables;
    private final StateSnapshot snapshot;
    private final long freshSince;
    private final Set<SetId> awaited = new HashSet<>();

    StoredPrivateValues(PrivateTables tables, StateSnapshot snapshot) {
        this(tables, snapshot, tables.now().minus(FRESH).getEpochSecond());
    }

    /** @param freshSince the second from which on missing write sets are waited for */
    StoredPrivateValues(PrivateTables tables, StateSnapshot snapshot, long freshSince) {
        this.tables = tables;
        this.snapshot = snapshot;
        this.freshSince = freshSince;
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
            throw new IllegalStateException(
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
            await(List.of(set));
            return tables.chain
                    .use(open -> Optional.ofNullable(
                            TableRows.get(open, Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash))))
                    .flatMap(row -> matching(collection, keyHash, PrivateRows.valueOf(row)))
                    .or(() -> entries(set, key::equals).map(KeyedEntry::entry).findFirst());
        });
    }

    /** The wanted keys of a write set that is stored by now, as far as the snapshot has the hashes of their values. */
    private Stream<KeyedEntry> entries(SetId set, Predicate<ByteString> wanted) {
        return tables.set(set).flatMap(PrivateSet::read).stream()
                .flatMap(stored -> stored.writes().stream())
                .filter(write -> wanted.test(write.key()))
                .flatMap(write -> matching(set.collection(), write.keyHash(), write.value())
                        .map(entry -> new KeyedEntry(write.key(), entry))
                        .stream());
    }

    /**
     * Has the caller retry when those of the write sets that are being pulled have arrived, once for each set. A Go peer would have held the
     * commit back for them, so applications read right after a commit and expect the values to be there.
     */
    private void await(List<SetId> sets) {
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
        List<SetId> missing = freshlyMissing(collection);
        await(missing);
        return missing.stream().flatMap(set -> entries(set, key -> true)).toList();
    }

    @Override
    public KeyCursor scan(Space collection, ByteString start, ByteString end) {
        PrivateRange range = new PrivateRange(this, snapshot, collection, start, end);
        arrivedLate(collection).stream()
                .filter(entry -> range.covers(entry.key()))
                .forEach(range::addLate);
        return range;
    }

    /** The write sets of a collection that had just gone missing when the snapshot was taken. */
    private List<SetId> freshlyMissing(Space collection) {
        return snapshot.read((open, options) -> {
            List<SetId> sets = new ArrayList<>();
            try (RocksIterator notes = open.db().newIterator(open.of(Table.PRIVATE_MISSING), options)) {
                notes.seekToLast();
                for (int seen = 0;
                        seen < MAX_FRESH && notes.isValid() && MissingNote.since(notes.value()) >= freshSince;
                        seen++) {
                    SetId set = PrivateRows.set(notes.key());
                    if (set.collection().equals(collection)) {
                        sets.add(set);
                    }
                    notes.prev();
                }
                notes.status();
            }
            return sets;
        });
    }
}
