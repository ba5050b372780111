package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.query.QueryExecution;
import dev.grapevine.ledger.query.Span;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The documents of one space in a snapshot of the database. */
final class StoredDocuments implements Documents {
    private static final Span EVERYTHING = new Span(ByteString.EMPTY, ByteString.EMPTY, false);

    private final ChannelIndexes channel;
    private final StateSnapshot snapshot;
    private final Space space;
    private final ValueRows values;
    private final PrivateValues privateValues;
    /** The private values that have arrived since the snapshot was taken, by their {@linkplain ValueRows#position positions}. */
    private final Map<ByteString, KeyedEntry> late = new HashMap<>();

    /** @throws RetryLaterException if values of the collection are being pulled */
    StoredDocuments(ChannelIndexes channel, StateSnapshot snapshot, Space space, PrivateValues privateValues) {
        this.privateValues = privateValues;
        this.channel = channel;
        this.snapshot = snapshot;
        this.space = space;
        this.values = new ValueRows(space);
        if (!space.isPublic()) {
            privateValues.arrivedLate(space).forEach(entry -> late.put(values.position(entry.key()), entry));
        }
    }

    @Override
    public JsonLibrary library() {
        return channel.library();
    }

    @Override
    public List<IndexDefinition> indexes() {
        return channel.catalog().in(space);
    }

    @Override
    public Optional<KeyCursor> walk(IndexDefinition definition, Span span) {
        if (definition.isPrimary() && space.isPublic()) {
            return Optional.of(rows(span));
        }
        StoredIndex index = StoredIndex.of(space, definition, library());
        if (!IndexNotes.isComplete(snapshot, index)) {
            channel.missed(index);
            return Optional.empty();
        }
        return Optional.of(new RowCursor(
                snapshot, new RowRange(index.table(), index.id(), span), values::indexed, lateEntries(definition)));
    }

    private Map<ByteString, KeyedEntry> lateEntries(IndexDefinition index) {
        Map<ByteString, KeyedEntry> entries = new HashMap<>();
        for (KeyedEntry arrived : late.values()) {
            Document document = new Document(arrived.key(), arrived.entry().value(), library());
            ByteString entry = index.admits(document) ? index.entry(arrived.key(), document) : null;
            if (entry != null) {
                entries.put(entry, arrived);
            }
        }
        return entries;
    }

    @Override
    public KeyCursor all() {
        return rows(EVERYTHING);
    }

    private KeyCursor rows(Span span) {
        return new RowCursor(
                snapshot,
                new RowRange(values.table(), values.prefix(), span),
                (open, moment, reader, position, row) -> values.visible(open, moment, position, row),
                late);
    }

    @Override
    public @Nullable StateEntry get(ByteString key) {
        return Optional.ofNullable(late.get(values.position(key)))
                .or(() -> snapshot.read((open, moment) ->
                        Optional.ofNullable(values.visible(open, moment, new SizedRows(snapshot.turns()::admit), key))))
                .map(KeyedEntry::entry)
                .orElse(null);
    }

    @Override
    public void admit(ByteString value) {
        snapshot.turns().admitDocument(value);
    }

    @Override
    public void requireWanted() {
        snapshot.turns().requireWanted();
    }

    @Override
    public void requireNotPurged(KeyedEntry result) {
        if (!space.isPublic()) {
            privateValues.requireNotPurged(space, result);
        }
    }

    /** Consecutive keys for a range query; empty if they are not ordered yet. */
    Optional<KeyCursor> range(ByteString start, ByteString end) {
        return walk(IndexDefinition.PRIMARY, new Span(start, end, false)).map(keys -> new EntryCursor() {
            @Override
            protected @Nullable KeyedEntry fetch() {
                if (!keys.next()) {
                    return null;
                }
                KeyedEntry next = new KeyedEntry(keys.key(), keys.entry());
                keys.release();
                requireNotPurged(next);
                return next;
            }

            @Override
            public long heldBytes() {
                return keys.heldBytes();
            }

            @Override
            public void close() {
                super.close();
                keys.close();
            }
        });
    }

    @Override
    public void executed(QueryExecution execution) {
        channel.executed(space, execution);
    }
}
