package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cursor over entries that are fetched one by one. */
public abstract class EntryCursor implements KeyCursor {
    private @Nullable KeyedEntry current;

    /** A cursor over entries that are in memory. */
    public static KeyCursor of(Iterator<KeyedEntry> entries) {
        return new EntryCursor() {
            @Override
            protected @Nullable KeyedEntry fetch() {
                return entries.hasNext() ? entries.next() : null;
            }
        };
    }

    /** The next entry, or null at the end. */
    protected abstract @Nullable KeyedEntry fetch();

    @Override
    public final boolean next() {
        current = null;
        current = fetch();
        return current != null;
    }

    @Override
    public final ByteString key() {
        return Objects.requireNonNull(current).key();
    }

    @Override
    public final StateEntry entry() {
        return Objects.requireNonNull(current).entry();
    }

    @Override
    public final Height version() {
        return entry().version();
    }

    @Override
    public final void release() {
        current = null;
    }

    @Override
    public void close() {
        current = null;
    }
}
