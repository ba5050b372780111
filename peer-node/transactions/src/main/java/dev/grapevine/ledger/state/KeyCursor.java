package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** A place between the keys of a range. The cursor begins before the first key. */
public interface KeyCursor extends AutoCloseable {
    /** Goes to the next key; false if there is none. */
    boolean next();

    ByteString key();

    Height version();

    /** The whole entry of the key; {@link #version} is cheaper where values are large. */
    StateEntry entry();

    default ByteString value() {
        return entry().value();
    }

    /**
     * Reads the next entries.
     *
     * @param maxBytes no entry is added once the keys and values have this size
     */
    default List<KeyedEntry> take(int limit, long maxBytes) {
        List<KeyedEntry> taken = new ArrayList<>();
        long bytes = 0;
        while (taken.size() < limit && bytes < maxBytes && next()) {
            KeyedEntry next = new KeyedEntry(key(), entry());
            bytes += next.size();
            taken.add(next);
        }
        return taken;
    }

    /** Drops the current entry, which may be large. It cannot be read afterwards. */
    default void release() {
        // Most cursors keep no copy.
    }

    /** The memory that the cursor holds for later entries. */
    default long heldBytes() {
        return 0;
    }

    @Override
    void close();
}
