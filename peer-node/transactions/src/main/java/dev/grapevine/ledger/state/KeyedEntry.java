package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;

/** A key with its entry. */
public record KeyedEntry(ByteString key, StateEntry entry) {
    /** The bytes of the key and the value. */
    public long size() {
        return (long) key.size() + entry.value().size();
    }

    /** Leaves out the key, which may be private. */
    @Override
    public String toString() {
        return entry.toString();
    }
}
