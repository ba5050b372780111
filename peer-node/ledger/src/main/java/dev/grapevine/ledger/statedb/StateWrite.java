package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.SnapshotPart;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * One atomic write of the state, as its {@linkplain StateParticipant participants} see it. It commits a block, imports a part of a snapshot,
 * clears the state for a rebuild, or amends the state between two blocks, as late private data does.
 */
public final class StateWrite {
    private final RocksTables open;
    private final WriteBatch batch;
    private final Map<Space, Map<ByteString, ByteString>> privateValues = new HashMap<>();
    private @Nullable ValidatedBlock block;
    private List<StoreView.StateRecord> imported = List.of();
    private boolean clears;
    private final List<Runnable> continuations = new ArrayList<>();

    /**
     * The value that a key has after the write.
     *
     * @param key the plain key, also in a collection
     * @param value the plain value; empty if the key is deleted, purged or expired
     */
    public record Value(Space space, ByteString key, ByteString value) {
        /** Leaves out the key and the value, which may be private. */
        @Override
        public String toString() {
            return "a value in " + space;
        }
    }

    StateWrite(RocksTables open, WriteBatch batch) {
        this.open = open;
        this.batch = batch;
    }

    void commits(ValidatedBlock committed) {
        block = committed;
    }

    void imports(SnapshotPart part) {
        imported = part.entries();
    }

    void clears() {
        clears = true;
    }

    /**
     * Runs further writes directly after a block's batch, which would be too large for them. No snapshot is taken in between. A crash may come
     * between them, so the batch must record what is left to do.
     */
    public void continueWith(Runnable rest) {
        continuations.add(rest);
    }

    List<Runnable> continuations() {
        return continuations;
    }

    public RocksTables open() {
        return open;
    }

    public WriteBatch batch() {
        return batch;
    }

    /** The block that this write commits, if it commits one. */
    public Optional<ValidatedBlock> block() {
        return Optional.ofNullable(block);
    }

    /**
     * Whether this write removes the whole state, after which all blocks are committed again. Private values stay in their table meanwhile,
     * and are reported again with the blocks that wrote them.
     */
    public boolean isClearing() {
        return clears;
    }

    /** Whether any key of a namespace has had metadata before this write. */
    public boolean hadMetadata(ByteString namespace) throws RocksDBException {
        return TableRows.get(open, Table.NOTES, StateNotes.metadataUser(namespace)) != null;
    }

    /** Reports that this write stores a private value, or removes it if the value is empty. The last report for a key counts. */
    public void reportPrivate(Space collection, ByteString key, ByteString value) {
        privateValues.computeIfAbsent(collection, first -> new HashMap<>()).put(key, value);
    }

    /** The public and private values that this write changes in the wanted spaces, each key once. The hashes of collections are left out. */
    public List<Value> values(Predicate<Space> wanted) {
        List<Value> values = new ArrayList<>();
        if (block != null) {
            block.updates().spaces().forEach((space, entries) -> {
                if (space.isPublic() && wanted.test(space)) {
                    entries.forEach((key, entry) -> values.add(new Value(space, key, entry.value())));
                }
            });
        }
        for (StoreView.StateRecord record : imported) {
            Space space = Space.ofQualifiedName(record.space());
            if (space.isPublic() && wanted.test(space)) {
                values.add(new Value(space, record.key(), record.entry().value()));
            }
        }
        privateValues.forEach((space, keys) -> {
            if (wanted.test(space)) {
                keys.forEach((key, value) -> values.add(new Value(space, key, value)));
            }
        });
        return values;
    }

    /** The entries that this write gives to the key hashes of the wanted collections, in new maps. An expiry is a deletion. */
    public Map<Space, Map<ByteString, StateEntry>> hashes(Predicate<Space> wanted) {
        Map<Space, Map<ByteString, StateEntry>> hashes = new HashMap<>();
        if (block != null) {
            block.updates().spaces().forEach((space, entries) -> {
                if (!space.isPublic() && wanted.test(space)) {
                    hashes.put(space, new HashMap<>(entries));
                }
            });
            StateEntry deletion = StateEntry.deletion(Height.ofBlock(block.number()));
            for (Expiry expired : block.expired()) {
                if (wanted.test(expired.space())) {
                    hashes.computeIfAbsent(expired.space(), _ -> new HashMap<>())
                            .put(expired.key(), deletion);
                }
            }
        }
        for (StoreView.StateRecord record : imported) {
            Space space = Space.ofQualifiedName(record.space());
            if (!space.isPublic() && wanted.test(space)) {
                hashes.computeIfAbsent(space, _ -> new HashMap<>()).put(record.key(), record.entry());
            }
        }
        return hashes;
    }
}
