package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.ledger.update.Updates;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The present results of a range query, key by key: the state with the block's changes so far laid over it. */
final class RangeResults implements ReadSequence, AutoCloseable {

    private final KeyCursor stored;
    private final Iterator<Map.Entry<ByteString, StateEntry>> changes;
    private boolean hasStored;
    private Map.@Nullable Entry<ByteString, StateEntry> change;
    private KeyAccess.@Nullable Read lastSeen;
    private KeyAccess.@Nullable Read current;

    RangeResults(WorldState state, Updates updates, ByteString namespace, RangeQuery query) {
        Space space = Space.ofPublic(namespace);
        this.lastSeen = query.exhausted() ? null : read(state, updates, space, query.end());
        this.changes = range(updates.of(space), query.start(), query.end());
        this.stored = state.scan(namespace, query.start(), query.end());
        this.hasStored = stored.next();
        this.change = changes.hasNext() ? changes.next() : null;
    }

    private static Iterator<Map.Entry<ByteString, StateEntry>> range(
            NavigableMap<ByteString, StateEntry> changes, ByteString start, ByteString end) {
        NavigableMap<ByteString, StateEntry> from = changes.tailMap(start, true);
        boolean backwards = !end.isEmpty() && KeyOrder.BYTES.compare(start, end) > 0;
        return (backwards ? from.headMap(start, false) : end.isEmpty() ? from : from.headMap(end, false))
                .entrySet()
                .iterator();
    }

    private static KeyAccess.@Nullable Read read(WorldState state, Updates updates, Space space, ByteString key) {
        StateEntry changed = updates.get(space, key);
        StateEntry entry = changed == null ? state.get(space, key) : changed;
        return entry == null || entry.isDeletion() ? null : new KeyAccess.Read(key, entry.version());
    }

    /** Goes to the next result; false if there is none. A query that was not read to its end comes to the last key it saw at last. */
    @Override
    public boolean next() {
        do {
            if (!hasStored && change == null) {
                current = lastSeen;
                lastSeen = null;
                return current != null;
            }
        } while (!step());
        return true;
    }

    /** Goes to the next key; false if the block has deleted it. */
    private boolean step() {
        int order = !hasStored ? 1 : change == null ? -1 : KeyOrder.BYTES.compare(stored.key(), change.getKey());
        if (order < 0) {
            current = new KeyAccess.Read(stored.key(), stored.version());
            hasStored = stored.next();
            return true;
        }
        if (order == 0) {
            hasStored = stored.next();
        }
        StateEntry entry = Objects.requireNonNull(change).getValue();
        current = new KeyAccess.Read(change.getKey(), entry.version());
        change = changes.hasNext() ? changes.next() : null;
        return !entry.isDeletion();
    }

    @Override
    public KeyAccess.Read current() {
        if (current == null) {
            throw new IllegalStateException("there is no result here");
        }
        return current;
    }

    @Override
    public void close() {
        stored.close();
    }
}
