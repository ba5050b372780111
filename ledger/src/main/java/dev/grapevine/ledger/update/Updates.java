package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last state that a block's transactions give each key they change. Everything is ordered by bytes. */
public final class Updates {

    private final SortedMap<Space, NavigableMap<ByteString, StateEntry>> spaces = new TreeMap<>();

    /** The new entry of a key; null if the key is left alone. */
    public @Nullable StateEntry get(Space space, ByteString key) {
        NavigableMap<ByteString, StateEntry> keys = spaces.get(space);
        return keys == null ? null : keys.get(key);
    }

    void put(Space space, ByteString key, StateEntry entry) {
        spaces.computeIfAbsent(space, first -> new TreeMap<>(KeyOrder.BYTES)).put(key, entry);
    }

    /** The changes, by space and key. */
    public SortedMap<Space, NavigableMap<ByteString, StateEntry>> spaces() {
        return Collections.unmodifiableSortedMap(spaces);
    }

    /** The changes of one space. */
    public NavigableMap<ByteString, StateEntry> of(Space space) {
        NavigableMap<ByteString, StateEntry> keys = spaces.get(space);
        return Collections.unmodifiableNavigableMap(keys == null ? new TreeMap<>(KeyOrder.BYTES) : keys);
    }
}
