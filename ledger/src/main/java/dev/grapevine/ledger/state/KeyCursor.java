package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;

/** A place between the keys of a range. The cursor begins before the first key. */
public interface KeyCursor extends AutoCloseable {
    /** Goes to the next key; false if there is none. */
    boolean next();

    ByteString key();

    Height version();

    /** The whole entry of the key; {@link #version} is cheaper where values are large. */
    StateEntry entry();

    @Override
    void close();
}
