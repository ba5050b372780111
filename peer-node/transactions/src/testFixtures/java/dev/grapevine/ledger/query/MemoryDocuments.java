package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.StateEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Documents in a map. No index is ever built, so every query scans and sorts. */
public record MemoryDocuments(Map<String, String> values, List<IndexDefinition> indexes, JsonLibrary library)
        implements Documents {
    public MemoryDocuments(Map<String, String> values, List<IndexDefinition> indexes) {
        this(values, indexes, JsonLibrary.FIRST);
    }

    /** Parses an index definition in which single quotes stand for double quotes. */
    public static IndexDefinition index(String definition) {
        return IndexDefinition.parse(json(definition));
    }

    /** JSON from a text in which single quotes stand for double quotes. */
    public static ByteString json(String text) {
        return ByteString.copyFromUtf8(text.replace('\'', '"'));
    }

    /** The results of a query as {@code key=value}, read in pages of a size, each followed by its bookmark. */
    public static List<String> pages(Documents documents, String query, int pageSize) {
        List<String> lines = new ArrayList<>();
        String bookmark = "";
        for (int results = pageSize; results == pageSize; lines.add(bookmark)) {
            try (QueryCursor cursor = new QueryCursor(
                    Query.parse(json(query), bookmark, documents.library()), documents, 1_000, pageSize)) {
                for (results = 0; cursor.next(); results++) {
                    lines.add(cursor.key().toStringUtf8() + "=" + cursor.value().toStringUtf8());
                }
                bookmark = cursor.bookmark();
            }
        }
        return lines;
    }

    /** The keys that a query finds, in their order. */
    public static List<String> keys(Documents documents, String query) {
        List<String> keys = new ArrayList<>();
        try (QueryCursor cursor =
                new QueryCursor(Query.parse(json(query), "", documents.library()), documents, 1_000, 0)) {
            while (cursor.next()) {
                keys.add(cursor.key().toStringUtf8());
            }
        }
        return keys;
    }

    @Override
    public Optional<KeyCursor> walk(IndexDefinition index, Span span) {
        return Optional.empty();
    }

    @Override
    public KeyCursor all() {
        return EntryCursor.of(values.entrySet().stream()
                .map(next -> new KeyedEntry(ByteString.copyFromUtf8(next.getKey()), entry(next.getValue())))
                .iterator());
    }

    @Override
    public @Nullable StateEntry get(ByteString key) {
        String value = values.get(key.toStringUtf8());
        return value == null ? null : entry(value);
    }

    private static StateEntry entry(String value) {
        return new StateEntry(json(value), ByteString.EMPTY, Height.ofBlock(1));
    }
}
