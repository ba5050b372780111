package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The readable keys of a collection in a snapshot, in the order of their bytes. The rows are ordered by the hashes of the keys, so that a
 * purge leaves no trace of a key. Each pass therefore reads the whole collection, and collects as many of the next keys as fit its limit.
 *
 * <p>The first range query of a collection scans it, and starts to index its keys in the background. Until the index is
 * built, each open range query holds up to 8 MiB of keys, which count towards the chaincode's memory.
 */
final class PrivateRange extends EntryCursor {
    private static final int PASS_BYTES = 8 << 20;

    /** The size of the objects around one collected key. */
    private static final int OVERHEAD = 80;

    private final StoredPrivateValues values;
    private final StateSnapshot snapshot;
    private final Space collection;
    private final ByteString end;
    private final NavigableSet<ByteString> keys = new TreeSet<>(KeyOrder.BYTES);
    private final Map<ByteString, KeyedEntry> late = new HashMap<>();
    private long keyBytes;
    private long lateBytes;

    /** The key at which the next pass begins; null if no key is left for another pass. */
    private @Nullable ByteString rest;

    PrivateRange(
            StoredPrivateValues values, StateSnapshot snapshot, Space collection, ByteString start, ByteString end) {
        this.values = values;
        this.snapshot = snapshot;
        this.collection = collection;
        this.rest = start;
        this.end = end;
    }

    /** Whether a key is in the range. Call this before the first key is read. */
    boolean covers(ByteString key) {
        return rest != null && isBetween(rest, key, end);
    }

    private static boolean isBetween(ByteString start, ByteString key, ByteString end) {
        return KeyOrder.BYTES.compare(key, start) >= 0 && (end.isEmpty() || KeyOrder.BYTES.compare(key, end) < 0);
    }

    /** Adds an entry whose value has arrived since the snapshot was taken. Call this before the first key is read. */
    void addLate(KeyedEntry entry) {
        late.put(entry.key(), entry);
        lateBytes += entry.size() + OVERHEAD;
    }

    @Override
    protected @Nullable KeyedEntry fetch() {
        for (ByteString key = nextKey(); key != null; key = nextKey()) {
            KeyedEntry arrived = late.get(key);
            // The read can be refused for now, so the key stays until it has succeeded.
            Optional<StateEntry> stored = arrived == null ? values.stored(collection, key) : Optional.empty();
            remove(key);
            if (arrived != null) {
                return new KeyedEntry(key, values.unlessPurged(collection, Sha256.of(key), arrived.entry()));
            }
            if (stored.isPresent()) {
                return new KeyedEntry(key, stored.get());
            }
        }
        return null;
    }

    private @Nullable ByteString nextKey() {
        if (keys.isEmpty() && rest != null) {
            pass(rest);
        }
        return keys.isEmpty() ? null : keys.first();
    }

    private void pass(ByteString start) {
        rest = null;
        late.keySet().forEach(key -> collect(key, start));
        snapshot.read((open, options) -> {
            TableRows.each(
                    open, options, Table.PRIVATE_KEYS, StateKeys.entry(collection, ByteString.EMPTY), (row, value) -> {
                        // The shorter rows are mentions.
                        if (value.length >= Integer.BYTES) {
                            collect(PrivateRows.keyOf(value), start);
                        }
                    });
            return true;
        });
    }

    private void collect(ByteString key, ByteString start) {
        if (isBetween(start, key, rest == null ? end : rest) && keys.add(key)) {
            keyBytes += key.size() + OVERHEAD;
            while (keyBytes > PASS_BYTES && keys.size() > 1) {
                rest = remove(keys.last());
            }
        }
    }

    private ByteString remove(ByteString key) {
        keys.remove(key);
        keyBytes -= key.size() + OVERHEAD;
        return key;
    }

    @Override
    public long heldBytes() {
        return keyBytes + lateBytes;
    }

    @Override
    public void close() {
        super.close();
        keys.clear();
        late.clear();
        keyBytes = 0;
        lateBytes = 0;
        rest = null;
    }
}
