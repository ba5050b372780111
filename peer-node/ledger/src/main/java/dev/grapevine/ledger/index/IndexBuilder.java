package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.IndexCatalog.Declaration;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.query.Span;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateWrite;
import dev.grapevine.proto.ChannelId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the database in line with the catalog, in short steps between commits. Each step is one atomic write that includes the position it has
 * reached, so a build resumes after a crash. One thread at a time, except for {@link #orderKeys}.
 */
final class IndexBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(IndexBuilder.class);

    /** A commit waits for one slice at most. */
    private static final int SLICE = 1_000;

    private static final int SLICE_BYTES = 1 << 20;

    /** A row that gets no entry takes only this much of a slice. */
    private static final int SKIPPED_BYTES = 128;

    private final ChannelId channel;
    private final RocksStateStore state;
    private final IndexCatalog catalog;
    private final MaintainedIndexes maintained;
    private final JsonLibrary library;
    /** The collections whose keys somebody has read in order. */
    private final Set<Space> ordered = ConcurrentHashMap.newKeySet();

    IndexBuilder(
            ChannelId channel,
            RocksStateStore state,
            IndexCatalog catalog,
            MaintainedIndexes maintained,
            JsonLibrary library) {
        this.library = library;
        this.channel = channel;
        this.state = state;
        this.catalog = catalog;
        this.maintained = maintained;
    }

    /** Asks for the primary index of a collection, which only collections with range queries pay for. */
    void orderKeys(Space collection) {
        ordered.add(collection);
    }

    /** Stores the declarations, drops the indexes that were replaced, and has commits maintain the new ones. */
    void reconcile() {
        Map<String, Declaration> declarations = catalog.all();
        state.write(write -> {
            for (Map.Entry<String, Declaration> chaincode : declarations.entrySet()) {
                IndexNotes.declare(write, chaincode.getKey(), chaincode.getValue());
            }
        });
        Map<ByteString, StoredIndex> missing = wanted(declarations);
        for (StoredIndex index : maintained.all()) {
            // A primary index stays although nobody has asked for it since the start, unless its layout is outdated.
            if (missing.remove(index.id()) == null
                    && !index.id()
                            .equals(StoredIndex.of(index.space(), IndexDefinition.PRIMARY, library)
                                    .id())) {
                maintained.drop(index);
            }
        }
        missing.values().forEach(maintained::add);
        sync();
    }

    private Map<ByteString, StoredIndex> wanted(Map<String, Declaration> declarations) {
        List<StoredIndex> indexes = new ArrayList<>();
        ordered.forEach(collection -> indexes.add(StoredIndex.of(collection, IndexDefinition.PRIMARY, library)));
        declarations.forEach((chaincode, declaration) -> {
            for (IndexCatalog.Index index : declaration.indexes()) {
                Space space =
                        new Space(ByteString.copyFromUtf8(chaincode), ByteString.copyFromUtf8(index.collection()));
                indexes.add(StoredIndex.of(space, index.definition(), library));
            }
        });
        Map<ByteString, StoredIndex> byId = new HashMap<>();
        indexes.forEach(index -> byId.put(index.id(), index));
        return byId;
    }

    /** The indexes whose builds have not ended. */
    List<StoredIndex> incomplete() {
        return maintained.all().stream()
                .filter(index -> state.chain()
                        .use(open -> IndexNotes.unbuiltFrom(open, index))
                        .isPresent())
                .toList();
    }

    /** Adds the entries of the next keys to an index. */
    void buildSlice(StoredIndex index) {
        state.write(write -> {
            Optional<ByteString> from = IndexNotes.unbuiltFrom(write.open(), index);
            if (from.isPresent()) {
                IndexNotes.advance(write, index, addEntries(write, index, from.get()));
            }
        });
        // The sync also lets a waiting commit take the lock before the next slice does.
        sync();
        if (state.chain().use(open -> IndexNotes.unbuiltFrom(open, index)).isEmpty()) {
            LOG.info("Index is built: channel={} index={}", channel, index);
        }
    }

    private void sync() {
        state.chain().laterSync().run();
    }

    /** Returns the position at which the next slice begins; empty if no row is left. */
    private static Optional<ByteString> addEntries(StateWrite write, StoredIndex index, ByteString from)
            throws RocksDBException {
        ValueRows values = new ValueRows(index.space());
        RowRange rest = new RowRange(values.table(), values.prefix(), new Span(from, ByteString.EMPTY, false));
        if (!index.space().isPublic()) {
            StoredIndex.enclosePrivateEntries(write);
        }
        long[] room = {SLICE_BYTES};
        try (ReadOptions now = new ReadOptions();
                HashWalk hashes = new HashWalk(write.open(), now.setFillCache(false), index.space())) {
            return rest.read(write.open(), now, new SizedRows(size -> {}), (position, row) -> {
                        StateWrite.Value value = values.decode(position, row);
                        if (value != null) {
                            Document document = MaintainedIndexes.document(
                                    value, index.definition().isPrimary(), index.library());
                            index.update(write, value, null, document, index.hasCopies() ? hashes.at(position) : null);
                        }
                        room[0] -= Math.max(row.length, value == null ? SKIPPED_BYTES : SLICE_BYTES / SLICE);
                        return room[0] > 0;
                    })
                    .map(last -> rest.after(last).span().from());
        }
    }
}
