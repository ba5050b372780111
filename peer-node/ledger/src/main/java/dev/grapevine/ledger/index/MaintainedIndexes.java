package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.state.Space;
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
            // An empty index is the complete index of an empty state. Private values outlast a rebuild, and so do their
            // entries.
            StoredIndex.removePublicEntries(write);
        }
        List<StateWrite.Value> changes = bySpace.isEmpty() ? List.of() : write.values(bySpace::containsKey);
        for (StateWrite.Value change : changes) {
            StateWrite.Value stored = new ValueRows(change.space()).current(write.open(), change.key());
            update(write, bySpace.getOrDefault(change.space(), List.of()), stored, change);
        }
        if (changes.stream().anyMatch(change -> !change.space().isPublic())) {
            StoredIndex.enclosePrivateEntries(write);
        }
    }

    /** @param before null if the key had no value, or no entries yet */
    static void update(
            StateWrite write, List<StoredIndex> indexes, StateWrite.@Nullable Value before, StateWrite.Value after)
            throws RocksDBException {
        // The order of the keys does not depend on the values, which then need not be parsed.
        boolean keysOnly = indexes.stream().allMatch(index -> index.definition().isPrimary());
        // The old document is released before the new one is parsed.
        List<Optional<ByteString>> old = entries(indexes, after.key(), document(before, keysOnly));
        Document current = document(after, keysOnly);
        for (int index = 0; index < indexes.size(); index++) {
            indexes.get(index).update(write, after.key(), old.get(index).orElse(null), current);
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

    private static @Nullable Document document(StateWrite.@Nullable Value value, boolean keysOnly) {
        return value == null || value.value().isEmpty()
                ? null
                : new Document(value.key(), keysOnly ? ByteString.EMPTY : value.value());
    }
}
