package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.SpaceKey;
import dev.grapevine.ledger.state.StateEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A state that ends with the process. One thread at a time. */
public final class MemoryStateStore implements StateStore {
    private static final Comparator<ByteString> BYTES = ByteString.unsignedLexicographicalComparator();

    private final Map<Space, NavigableMap<ByteString, StateEntry>> spaces = new TreeMap<>();
    private final Set<ByteString> withMetadata = new HashSet<>();
    private final Set<ByteString> transactions = new HashSet<>();
    private final Map<Long, List<Expiry>> expiries = new HashMap<>();
    private final NavigableMap<ByteString, ByteString> collections = new TreeMap<>(BYTES);
    private final Map<SpaceKey, Height> lastWrites = new HashMap<>();
    private Savepoint savepoint = Savepoint.NONE;

    @Override
    public Savepoint savepoint() {
        return savepoint;
    }

    @Override
    public @Nullable StateEntry get(Space space, ByteString key) {
        NavigableMap<ByteString, StateEntry> keys = spaces.get(space);
        return keys == null ? null : keys.get(key);
    }

    @Override
    public @Nullable Height version(Space space, ByteString key) {
        StateEntry entry = get(space, key);
        return entry == null ? null : entry.version();
    }

    @Override
    public @Nullable Height lastWrite(Space space, ByteString key) {
        return lastWrites.get(new SpaceKey(space, key));
    }

    @Override
    public boolean hasMetadata(ByteString namespace) {
        return withMetadata.contains(namespace);
    }

    @Override
    public boolean hasTransaction(ByteString id) {
        return transactions.contains(id);
    }

    @Override
    public List<Expiry> expiring(long block) {
        return expiries.getOrDefault(block, List.of());
    }

    @Override
    public KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
        NavigableMap<ByteString, StateEntry> keys = spaces.getOrDefault(Space.ofPublic(namespace), new TreeMap<>(BYTES))
                .tailMap(start, true);
        return new Cursor(keys.entrySet().iterator(), end);
    }

    private static final class Cursor implements KeyCursor {
        private final Iterator<Map.Entry<ByteString, StateEntry>> keys;
        private final ByteString end;
        private Map.@Nullable Entry<ByteString, StateEntry> current;

        Cursor(Iterator<Map.Entry<ByteString, StateEntry>> keys, ByteString end) {
            this.keys = keys;
            this.end = end;
        }

        @Override
        public boolean next() {
            current = keys.hasNext() ? keys.next() : null;
            return current != null && (end.isEmpty() || BYTES.compare(current.getKey(), end) < 0);
        }

        private Map.Entry<ByteString, StateEntry> current() {
            if (current == null) {
                throw new IllegalStateException("there is no key here");
            }
            return current;
        }

        @Override
        public ByteString key() {
            return current().getKey();
        }

        @Override
        public Height version() {
            return current().getValue().version();
        }

        @Override
        public StateEntry entry() {
            return current().getValue();
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }

    @Override
    public void commit(ValidatedBlock block) {
        block.updates().spaces().forEach((space, changes) -> changes.forEach((key, entry) -> put(space, key, entry)));
        block.expired().forEach(expiry -> spaces.get(expiry.space()).remove(expiry.key()));
        block.transactionIds().forEach(id -> transactions.add(copy(id)));
        block.history()
                .forEach(entry -> lastWrites.put(
                        new SpaceKey(entry.space(), copy(entry.write().key())),
                        new Height(block.number(), entry.transaction())));
        block.expiries().forEach(this::add);
        expiries.remove(block.number());
        block.collections()
                .forEach(change ->
                        collections.put(CollectionsKey.of(change.chaincode(), block.number()), change.definition()));
        savepoint = new Savepoint(block.number() + 1, block.commitHash());
    }

    @Override
    public void load(SnapshotPart part) {
        part.entries().forEach(next -> put(Space.ofQualifiedName(next.space()), next.key(), next.entry()));
        transactions.addAll(part.transactionIds());
        part.collections().forEach(next -> collections.put(next.key(), next.definition()));
        part.expiries().forEach(this::add);
    }

    @Override
    public void finishLoading(Savepoint last) {
        savepoint = last;
    }

    private void add(Expiry expiry) {
        expiries.computeIfAbsent(expiry.due(), first -> new ArrayList<>()).add(expiry);
    }

    private void put(Space space, ByteString key, StateEntry entry) {
        NavigableMap<ByteString, StateEntry> keys = spaces.computeIfAbsent(space, first -> new TreeMap<>(BYTES));
        if (entry.isDeletion()) {
            keys.remove(key);
            return;
        }
        keys.put(copy(key), new StateEntry(copy(entry.value()), copy(entry.metadata()), entry.version()));
        if (!entry.metadata().isEmpty()) {
            withMetadata.add(copy(space.namespace()));
        }
    }

    /** A look at this store itself: it is good until the next commit. */
    @Override
    public StoreView view() {
        return new View();
    }

    private final class View implements StoreView {
        @Override
        public Savepoint savepoint() {
            return savepoint;
        }

        @Override
        public void entries(Visitor<StateRecord> visitor) throws IOException {
            NavigableMap<ByteString, Space> byName = new TreeMap<>(BYTES);
            spaces.keySet().forEach(space -> byName.put(space.qualifiedName(), space));
            for (Map.Entry<ByteString, Space> space : byName.entrySet()) {
                for (Map.Entry<ByteString, StateEntry> entry :
                        spaces.get(space.getValue()).entrySet()) {
                    visitor.visit(new StateRecord(space.getKey(), entry.getKey(), entry.getValue()));
                }
            }
        }

        @Override
        public void transactionIds(Visitor<ByteString> visitor) throws IOException {
            List<ByteString> ordered = new ArrayList<>(transactions);
            ordered.remove(ByteString.EMPTY);
            ordered.sort(Comparator.comparingInt(ByteString::size).thenComparing(BYTES));
            for (ByteString id : ordered) {
                visitor.visit(id);
            }
        }

        @Override
        public void collections(Visitor<CollectionsRecord> visitor) throws IOException {
            for (Map.Entry<ByteString, ByteString> entry : collections.entrySet()) {
                visitor.visit(new CollectionsRecord(entry.getKey(), entry.getValue()));
            }
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }

    /** The stored bytes must not hold on to the whole block that they came in. */
    private static ByteString copy(ByteString bytes) {
        return ByteString.copyFrom(bytes.toByteArray());
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
