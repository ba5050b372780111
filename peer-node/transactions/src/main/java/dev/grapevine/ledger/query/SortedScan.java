package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the matches in the order of an index that is not built yet, so that no query has to wait for a build. A pass reads all documents and keeps
 * the first entries that fit into its memory; the next pass continues behind them.
 */
final class SortedScan extends Matches {
    private static final int MAX_BYTES = 8 << 20;
    private static final int OVERHEAD = 128;

    private final Documents documents;
    private final IndexDefinition index;
    /** The keys that this pass has found, by their entries. */
    private final NavigableMap<ByteString, ByteString> found;

    private Span span;
    private long bytes;
    /** Null between two passes. */
    private @Nullable KeyCursor pass;
    /** The first entry that did not fit into this pass; null if all have. */
    private @Nullable ByteString firstLeftOut;

    SortedScan(Documents documents, IndexDefinition index, Span span, Selector selector) {
        super(documents, selector, index);
        this.documents = documents;
        this.index = index;
        this.span = span;
        this.found = new TreeMap<>(span.descending() ? KeyOrder.BYTES.reversed() : KeyOrder.BYTES);
        this.pass = documents.all();
    }

    @Override
    @Nullable
    Match step() {
        if (pass != null) {
            if (pass.next()) {
                consider(test(pass));
            } else {
                pass.close();
                pass = null;
            }
            return null;
        }
        if (!found.isEmpty()) {
            // The read can be refused for now, so the key stays until it has succeeded.
            StateEntry entry =
                    Objects.requireNonNull(documents.get(found.firstEntry().getValue()));
            return new Match(remove(found.firstEntry()), entry, documents);
        }
        if (firstLeftOut != null) {
            span = span.startingAt(firstLeftOut);
            firstLeftOut = null;
            pass = documents.all();
        }
        return null;
    }

    private void consider(@Nullable Match match) {
        ByteString entry = match == null ? null : index.entry(match.key(), match.document());
        if (match == null
                || entry == null
                || !span.contains(entry)
                || (firstLeftOut != null && found.comparator().compare(entry, firstLeftOut) > 0)) {
            return;
        }
        found.put(entry, match.key());
        bytes += size(entry, match.key());
        while (bytes > MAX_BYTES && found.size() > 1) {
            firstLeftOut = found.lastKey();
            remove(found.lastEntry());
        }
    }

    private ByteString remove(Map.Entry<ByteString, ByteString> row) {
        found.remove(row.getKey());
        bytes -= size(row.getKey(), row.getValue());
        return row.getValue();
    }

    private static long size(ByteString entry, ByteString key) {
        return (long) entry.size() + key.size() + OVERHEAD;
    }

    @Override
    boolean isExhausted() {
        return pass == null && found.isEmpty() && firstLeftOut == null;
    }

    @Override
    long heldBytes() {
        return bytes + (pass == null ? 0 : pass.heldBytes());
    }

    @Override
    public void close() {
        if (pass != null) {
            pass.close();
        }
        found.clear();
        bytes = 0;
    }
}
