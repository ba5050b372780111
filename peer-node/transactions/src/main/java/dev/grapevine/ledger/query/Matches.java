package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.StateEntry;
import org.jspecify.annotations.Nullable;

/** The documents that match a selector, in the order of an index. They are searched in small steps, so that a long search can pause. */
abstract class Matches implements AutoCloseable {
    private final Documents source;
    private final Selector selector;
    private final IndexDefinition index;
    private long documentsRead;

    Matches(Documents source, Selector selector, IndexDefinition index) {
        this.source = source;
        this.selector = selector;
        this.index = index;
    }

    /** A matching document. */
    record Match(ByteString key, StateEntry entry, Document document) {
        Match(ByteString key, StateEntry entry, Documents source) {
            this(key, entry, new Document(key, entry.value(), source.library()));
        }

        /** Without the key, which may be private. */
        @Override
        public String toString() {
            return "match at " + entry.version();
        }
    }

    /** Reads at most one document; returns the next match, or null if this step has found none. */
    abstract @Nullable Match step();

    /** Whether no further step can find a match. */
    abstract boolean isExhausted();

    /** The memory that the search holds between steps. */
    abstract long heldBytes();

    @Override
    public abstract void close();

    /** The document at a cursor if it matches; null otherwise. */
    final @Nullable Match test(KeyCursor at) {
        documentsRead++;
        source.admit(at.value());
        Match candidate = new Match(at.key(), at.entry(), source);
        at.release();
        Effort effort = Effort.timed(source);
        return index.passes(candidate.document(), effort)
                        && selector.matches(candidate.document().fields(), effort)
                ? candidate
                : null;
    }

    final long documentsRead() {
        return documentsRead;
    }

    /** The matches among documents that come in the right order already. */
    static Matches among(KeyCursor documents, Documents source, Selector selector, IndexDefinition index) {
        return new Matches(source, selector, index) {
            private boolean exhausted;

            @Override
            @Nullable
            Match step() {
                exhausted = !documents.next();
                return exhausted ? null : test(documents);
            }

            @Override
            boolean isExhausted() {
                return exhausted;
            }

            @Override
            long heldBytes() {
                return documents.heldBytes();
            }

            @Override
            public void close() {
                documents.close();
            }
        };
    }
}
