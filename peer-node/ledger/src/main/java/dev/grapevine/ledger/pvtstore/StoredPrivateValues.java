package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.time.Duration;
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

/**
 * The private values that belong to a snapshot of the state. A value counts if its hash is the one that the snapshot has, whatever the
 * versions. A block is committed without waiting for its private data, so such a value may also reach the database after the snapshot was
 * taken. One thread at a time.
 */
final class StoredPrivateValues implements PrivateValues {
    /** How long a simulation waits for private data that is being pulled. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A private write set that has been missing for longer is not about to arrive. */
    static final Duration FRESH = Duration.ofSeconds(10);

    private final PrivateTables tables;
    private final StateSnapshot snapshot;
    private final @Nullable CurrentState state;
    private final boolean importing;
    private final Set<SetId> awaited = new HashSet<>();

    /** A read waits for a write set that has gone missing in this second or later. */
    final long freshSince;

    /** @param state null where nobody pulls missing values, so that no read waits for one, and queries omit them */
    StoredPrivateValues(PrivateTables tables, StateSnapshot snapshot, @Nullable CurrentState state) {
        this.tables = tables;
        this.snapshot = snapshot;
        this.state = state;
        this.freshSince = tables.firstSecondOf(state == null ? Duration.ZERO : FRESH);
        this.importing = tables.chain.conditions().has(Condition.IMPORTING);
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
    PrivateSet arrived(SetId set) {
        return tables.set(set).flatMap(PrivateSet::read).orElse(PrivateSet.EMPTY);
    }

    /** The wanted keys of a write set, as far as the snapshot has the hashes of their values. */
    Stream<KeyedEntry> entries(Space collection, PrivateSet set, Predicate<ByteString> wanted) {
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
    void await(Set<SetId> sets) {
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
        if (tables.lastPurge >= snapshot.height()) {
            StateEntry unused = unlessPurged(collection, Sha256.of(found.key()), found.entry());
        }
    }

    @Override
    public List<KeyedEntry> arrivedLate(Space collection) {
        if (importing) {
            throw QueryCheck.incomplete(collection, "the Go peer's private data is still being imported");
        }
        return state == null ? List.of() : new QueryCheck(tables, state, this, snapshot, collection).run();
    }

    @Override
    public KeyCursor scan(Space collection, ByteString start, ByteString end) {
        PrivateRange range = new PrivateRange(this, snapshot, collection, start, end);
        arrivedLate(collection).stream()
                .filter(entry -> range.covers(entry.key()))
                .forEach(range::addLate);
        return range;
    }
}
