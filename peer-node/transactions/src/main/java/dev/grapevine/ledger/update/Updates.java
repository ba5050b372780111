package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.SpaceKey;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last state that a block's transactions give each key they change. Everything is ordered by bytes. */
public final class Updates {
    private static final int FILTER_BITS = 1 << 16;

    /** A bit for the hash of each key. Most lookups are of other keys, and end here. Unlike a hash table, it does not suffer from chosen keys. */
    private final BitSet filter = new BitSet();

    private final SortedMap<Space, NavigableMap<ByteString, StateEntry>> spaces = new TreeMap<>();
    private final Set<SpaceKey> metadataOnly = new HashSet<>();

    /** The new entry of a key; null if the key is left alone. */
    public @Nullable StateEntry get(Space space, ByteString key) {
        NavigableMap<ByteString, StateEntry> keys = filter.get(bit(key)) ? spaces.get(space) : null;
        return keys == null ? null : keys.get(key);
    }

    private static int bit(ByteString key) {
        return key.hashCode() & (FILTER_BITS - 1);
    }

    /** Whether the block gives a key new metadata and leaves its value as earlier blocks have written it. */
    public boolean changesOnlyMetadata(Space space, ByteString key) {
        return !metadataOnly.isEmpty() && metadataOnly.contains(new SpaceKey(space, key));
    }

    /** Whether the block gives any key new metadata without a new value. */
    public boolean changesOnlyMetadata() {
        return !metadataOnly.isEmpty();
    }

    /** The updates that a Go peer with this database puts into its commit hash. */
    public Updates asHashedWith(StateDatabase database, JsonLibrary library) {
        return database == StateDatabase.COUCHDB ? withCouchDbValues(library) : this;
    }

    /** Whether the commit hash of a Go peer with CouchDB depends on its JSON library. */
    public boolean dependOnJsonLibrary() {
        return metadataOnly.stream()
                .filter(key -> key.space().isPublic())
                .map(key -> Objects.requireNonNull(get(key.space(), key.key())).value())
                .anyMatch(value -> !Document.normalForm(value, JsonLibrary.FIRST)
                        .equals(Document.normalForm(value, JsonLibrary.SECOND)));
    }

    /** Adds an entry whose value is the one that the key has so far. */
    void putMetadata(Space space, ByteString key, StateEntry entry) {
        boolean unwritten = get(space, key) == null || changesOnlyMetadata(space, key);
        put(space, key, entry);
        if (unwritten) {
            metadataOnly.add(new SpaceKey(space, key));
        }
    }

    /**
     * The updates as a Go peer with CouchDB hashes them: where only metadata changes, it has read the value back from CouchDB. Such a peer hashes
     * the bytes as written if they are in its cache, but no other peer can know that.
     */
    private Updates withCouchDbValues(JsonLibrary library) {
        if (metadataOnly.isEmpty()) {
            return this;
        }
        Updates copy = new Updates();
        spaces.forEach((space, entries) -> entries.forEach((key, entry) -> copy.put(
                space,
                key,
                space.isPublic() && changesOnlyMetadata(space, key)
                        ? new StateEntry(Document.normalForm(entry.value(), library), entry.metadata(), entry.version())
                        : entry)));
        return copy;
    }

    void put(Space space, ByteString key, StateEntry entry) {
        if (!metadataOnly.isEmpty()) {
            metadataOnly.remove(new SpaceKey(space, key));
        }
        filter.set(bit(key));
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
