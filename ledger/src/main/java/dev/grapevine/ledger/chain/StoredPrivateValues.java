package dev.grapevine.ledger.chain;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.PrivateCursor;
import dev.grapevine.ledger.simulator.PrivateValue;
import dev.grapevine.ledger.simulator.PrivateValues;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The private values of a ledger. A value counts if its hash is the one that the state has now, whatever the versions. So each is the value
 * after the newest block, and a simulation for which it is too new must be made again.
 */
record StoredPrivateValues(ChainStore chain, Supplier<RocksStateStore> state) implements PrivateValues {
    /** Keys that a scan looks for in one pass over a collection, whose rows are in the order of their hashes. */
    private static final int KEYS_A_PASS = 100_000;

    /** The entry of a private key with its plain value; empty if the key does not exist or its value is not here. */
    Optional<StateEntry> value(Space collection, ByteString key) {
        ByteString hash = Sha256.of(key);
        return Optional.ofNullable(state.get().get(collection, hash))
                .flatMap(hashed -> chain.use(open -> Optional.ofNullable(
                                TableRows.get(open, Table.PRIVATE_KEYS, StateKeys.entry(collection, hash))))
                        .map(PrivateRows::valueOf)
                        .filter(value -> Sha256.of(value).equals(hashed.value()))
                        .map(value -> new StateEntry(value, hashed.metadata(), hashed.version())));
    }

    @Override
    public @Nullable PrivateValue get(Space collection, ByteString key) {
        return value(collection, key)
                .map(entry -> new PrivateValue(entry.value(), entry.version()))
                .orElse(null);
    }

    @Override
    public Scan scan(Space collection, ByteString start, ByteString end) {
        return new Scan(collection, start, end);
    }

    /** The readable keys of a collection, in the order of their bytes. */
    final class Scan implements PrivateCursor {
        private final Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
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
                chain.run(open -> {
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
