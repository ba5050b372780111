package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.PrivateCursor;
import dev.grapevine.ledger.simulator.PrivateValue;
import dev.grapevine.ledger.simulator.PrivateValues;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The private values of a ledger. A value counts if its hash is the one that the state has now, whatever the versions.
 * These are the values after the newest block; a simulation's snapshot turns to them for what its snapshot lacks, and for ranges.
 */
record StoredPrivateValues(PrivateTables tables, Supplier<RocksStateStore> state) implements PrivateValues {
    /** How long a simulation waits for a value that is being fetched. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    /** A set that has been missing for longer is not about to come. */
    private static final Duration FRESH = Duration.ofSeconds(10);
    /** Keys that a scan looks for in one pass over a collection, whose rows are in the order of their hashes. */
    private static final int KEYS_A_PASS = 100_000;

    /** The entry of a private key with its plain value; empty if the key does not exist or its value is not here. */
    Optional<StateEntry> value(Space collection, ByteString key) {
        ByteString hash = Sha256.of(key);
        return Optional.ofNullable(state.get().get(collection, hash))
                .flatMap(hashed -> tables.chain
                        .use(open -> Optional.ofNullable(
                                TableRows.get(open, Table.PRIVATE_KEYS, StateKeys.entry(collection, hash))))
                        .map(PrivateRows::valueOf)
                        .filter(value -> Sha256.of(value).equals(hashed.value()))
                        .map(value -> new StateEntry(value, hashed.metadata(), hashed.version())));
    }

    @Override
    public @Nullable PrivateValue get(Space collection, ByteString key) {
        return value(collection, key)
                .or(() -> awaitValue(collection, key))
                .map(entry -> new PrivateValue(entry.value(), entry.version()))
                .orElse(null);
    }

    /** A Go peer would have held the commit back for the value, so applications read right after a commit and expect it to be there. */
    private Optional<StateEntry> awaitValue(Space collection, ByteString key) {
        Height version = state.get().version(collection, Sha256.of(key));
        if (version == null) {
            return Optional.empty();
        }
        SetId wanted = new SetId(version, collection);
        CompletableFuture<Boolean> arrival = new CompletableFuture<>();
        Runnable stop = tables.listen(new PrivateDataListener() {
            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                if (set.equals(wanted)) {
                    arrival.complete(true);
                }
            }
        });
        try {
            long oldest = tables.now().minus(FRESH).getEpochSecond();
            if (tables.note(wanted).filter(note -> note.since() >= oldest).isPresent()) {
                arrival.completeOnTimeout(false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        } finally {
            stop.run();
        }
        return value(collection, key);
    }

    @Override
    public Scan scan(Space collection, ByteString start, ByteString end) {
        return new Scan(collection, start, end);
    }

    /** The readable keys of a collection, in the order of their bytes. */
    final class Scan implements PrivateCursor {
        private final Comparator<ByteString> order = KeyOrder.BYTES;
        private final NavigableSet<ByteString> keys = new TreeSet<>(order);
        private final Space collection;
        private final ByteString end;
        /** Where the next pass begins; null if no key is left for another pass. */
        private @Nullable ByteString rest;

        private ByteString key = ByteString.EMPTY;
        private StateEntry entry = StateEntry.deletion(Height.ofBlock(0));

        private Scan(Space collection, ByteString start, ByteString end) {
            this.collection = collection;
            this.rest = start;
            this.end = end;
        }

        @Override
        public boolean next() {
            for (ByteString next = nextKey(); next != null; next = nextKey()) {
                Optional<StateEntry> found = StoredPrivateValues.this.value(collection, next);
                if (found.isPresent()) {
                    key = next;
                    entry = found.get();
                    return true;
                }
            }
            return false;
        }

        private @Nullable ByteString nextKey() {
            ByteString start = rest;
            if (keys.isEmpty() && start != null) {
                rest = null;
                tables.chain.run(open -> {
                    TableRows.each(
                            open,
                            Table.PRIVATE_KEYS,
                            StateKeys.entry(collection, ByteString.EMPTY),
                            (row, value) -> gather(value, start));
                });
            }
            return keys.pollFirst();
        }

        private void gather(byte[] row, ByteString start) {
            // The shorter rows are mentions.
            ByteString plain = row.length < Integer.BYTES ? null : PrivateRows.keyOf(row);
            if (plain != null && order.compare(plain, start) >= 0 && (end.isEmpty() || order.compare(plain, end) < 0)) {
                keys.add(plain);
                ByteString surplus = keys.size() > KEYS_A_PASS ? keys.pollLast() : null;
                if (surplus != null && (rest == null || order.compare(surplus, rest) < 0)) {
                    rest = surplus;
                }
            }
        }

        @Override
        public ByteString key() {
            return key;
        }

        @Override
        public ByteString value() {
            return entry.value();
        }

        StateEntry entry() {
            return entry;
        }

        @Override
        public void close() {
            keys.clear();
        }
    }

    /** Consecutive readable keys, as {@link ChannelState#range} gives public ones. */
    List<ChannelState.KeyedEntry> range(Space collection, ByteString start, ByteString end, int limit, long maxBytes) {
        List<ChannelState.KeyedEntry> found = new ArrayList<>();
        long bytes = 0;
        try (Scan keys = scan(collection, start, end)) {
            while (found.size() < limit && bytes < maxBytes && keys.next()) {
                found.add(new ChannelState.KeyedEntry(keys.key(), keys.entry()));
                bytes += keys.key().size() + keys.value().size();
            }
        }
        return found;
    }
}
