package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateParticipant;
import dev.grapevine.ledger.statedb.StateWrite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** The indexes that follow every write of the state. An index is one of them from before its build until it is dropped. */
final class MaintainedIndexes implements StateParticipant {
    private final RocksStateStore state;
    private final Runnable resumeBuilds;
    /** Changed under the commit lock. */
    private volatile Map<Space, List<StoredIndex>> bySpace = Map.of();

    /** @param resumeBuilds is run after a reopening of the database, which ends all builds */
    MaintainedIndexes(RocksStateStore state, Runnable resumeBuilds) {
        this.state = state;
        this.resumeBuilds = resumeBuilds;
        load();
    }

    private void load() {
        bySpace = state.chain().use(IndexNotes::maintained).stream().collect(Collectors.groupingBy(StoredIndex::space));
    }

    @Override
    public void reopened() {
        load();
        resumeBuilds.run();
    }

    List<StoredIndex> all() {
        return bySpace.values().stream().flatMap(List::stream).toList();
    }

    /** Has all later writes maintain an index. Its build has to add the keys that exist already. */
    void add(StoredIndex index) {
        change(write -> IndexNotes.add(write, index));
    }

    void drop(StoredIndex index) {
        change(write -> {
            IndexNotes.remove(write, index);
            index.removeEntries(write);
        });
    }

    private void change(StateParticipant author) {
        state.betweenCommits(() -> {
            state.write(author);
            load();
            return true;
        });
    }

    @Override
    public void follow(StateWrite write) throws RocksDBException {
        if (write.isClearing()) {
            clear(write);
        }
        if (bySpace.isEmpty()) {
            return;
        }
        Map<Space, Map<ByteString, StateEntry>> hashes =
                write.hashes(space -> !withCopies(space).isEmpty());
        boolean isPrivate = false;
        for (StateWrite.Value change : write.values(bySpace::containsKey)) {
            ValueRows rows = new ValueRows(change.space());
            List<StoredIndex> indexes = bySpace.getOrDefault(change.space(), List.of());
            ByteString position = rows.position(change.key());
            Map<ByteString, StateEntry> changed = hashes.get(change.space());
            StateEntry hashed = changed == null ? null : changed.remove(position);
            if (hashed == null && indexes.stream().anyMatch(StoredIndex::hasCopies)) {
                hashed = rows.hashed(write.open(), position);
            }
            update(write, indexes, rows.current(write.open(), position), change, hashed);
            isPrivate |= !change.space().isPublic();
        }
        for (var collection : hashes.entrySet()) {
            isPrivate |= renewCopies(write, collection.getKey(), collection.getValue());
        }
        if (isPrivate) {
            StoredIndex.enclosePrivateEntries(write);
        }
    }

    /**
     * An empty index is the complete index of an empty state. Private values outlast a rebuild, and so do their entries. Copies of the state do
     * not, so those indexes are built again.
     */
    private void clear(StateWrite write) throws RocksDBException {
        StoredIndex.removePublicEntries(write);
        for (StoredIndex index : all()) {
            if (index.hasCopies()) {
                index.removeEntries(write);
                IndexNotes.add(write, index);
            }
        }
    }

    private List<StoredIndex> withCopies(Space space) {
        return bySpace.getOrDefault(space, List.of()).stream()
                .filter(StoredIndex::hasCopies)
                .toList();
    }

    /** Follows the hashes that change without their values, because those are missing or only metadata is written. Returns whether it wrote. */
    private boolean renewCopies(StateWrite write, Space collection, Map<ByteString, StateEntry> hashes)
            throws RocksDBException {
        List<StoredIndex> indexes = withCopies(collection);
        boolean hasWritten = false;
        for (var hash : hashes.entrySet()) {
            StateWrite.Value stored = new ValueRows(collection).current(write.open(), hash.getKey());
            if (stored != null) {
                update(write, indexes, null, stored, hash.getValue());
                hasWritten = true;
            }
        }
        return hasWritten;
    }

    /**
     * @param before null if the key had no value, or its entry cannot have changed
     * @param hashed as in {@link StoredIndex#update}; only indexes with copies need it
     */
    private static void update(
            StateWrite write,
            List<StoredIndex> indexes,
            StateWrite.@Nullable Value before,
            StateWrite.Value after,
            @Nullable StateEntry hashed)
            throws RocksDBException {
        for (JsonLibrary library : JsonLibrary.values()) {
            List<StoredIndex> alike =
                    indexes.stream().filter(index -> index.library() == library).toList();
            if (!alike.isEmpty()) {
                update(write, alike, library, before, after, hashed);
            }
        }
    }

    private static void update(
            StateWrite write,
            List<StoredIndex> indexes,
            JsonLibrary library,
            StateWrite.@Nullable Value before,
            StateWrite.Value after,
            @Nullable StateEntry hashed)
            throws RocksDBException {
        // The order of the keys does not depend on the values, which then need not be parsed.
        boolean keysOnly = indexes.stream().allMatch(index -> index.definition().isPrimary());
        // The old document is released before the new one is parsed.
        List<Optional<ByteString>> old = entries(indexes, after.key(), document(before, keysOnly, library));
        Document current = document(after, keysOnly, library);
        for (int index = 0; index < indexes.size(); index++) {
            indexes.get(index).update(write, after, old.get(index).orElse(null), current, hashed);
        }
    }

    /** An old entry is deleted whether or not the filter admitted it, so no private value depends on a filter giving the same answer twice. */
    private static List<Optional<ByteString>> entries(
            List<StoredIndex> indexes, ByteString key, @Nullable Document document) {
        return indexes.stream()
                .map(index -> Optional.ofNullable(
                        document == null ? null : index.definition().entry(key, document)))
                .toList();
    }

    static @Nullable Document document(StateWrite.@Nullable Value value, boolean keysOnly, JsonLibrary library) {
        return value == null || value.value().isEmpty()
                ? null
                : new Document(value.key(), keysOnly ? ByteString.EMPTY : value.value(), library);
    }
}
