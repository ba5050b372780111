package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.KeyOrder;

/**
 * Consecutive entries of an index, and the direction in which they are read.
 *
 * @param from the lowest entry
 * @param to the first entry above the span; empty if the span has no end
 */
public record Span(ByteString from, ByteString to, boolean descending) {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** The lowest entry above this one. */
    static ByteString above(ByteString entry) {
        return entry.concat(ZERO);
    }

    public boolean contains(ByteString entry) {
        return KeyOrder.BYTES.compare(from, entry) <= 0 && (to.isEmpty() || KeyOrder.BYTES.compare(entry, to) < 0);
    }

    /** The span that begins with an entry and ends where this one ends. */
    Span startingAt(ByteString entry) {
        return descending ? new Span(from, above(entry), true) : new Span(entry, to, false);
    }

    /** What is left once an entry has been read. */
    public Span after(ByteString entry) {
        if (!descending) {
            return new Span(above(entry), to, false);
        }
        // An empty end would mean no end.
        return entry.isEmpty() ? new Span(ZERO, ZERO, true) : new Span(from, entry, true);
    }

    /** Without the entries, which may be private. */
    @Override
    public String toString() {
        return descending ? "descending span" : "ascending span";
    }
}
