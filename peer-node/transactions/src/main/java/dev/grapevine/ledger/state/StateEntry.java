package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;

/**
 * The entry of a key in the world state.
 *
 * @param value in a collection the hash of the value. Empty only for a key that is to be removed: no value in the state is empty
 * @param metadata a serialised kvrwset.KVMetadataWrite without its key; empty if there is none
 * @param version of its last change
 */
public record StateEntry(ByteString value, ByteString metadata, Height version) {
    /** The removal of a key by the transaction at this height. */
    public static StateEntry deletion(Height version) {
        return new StateEntry(ByteString.EMPTY, ByteString.EMPTY, version);
    }

    public boolean isDeletion() {
        return value.isEmpty();
    }

    /** Without the value, which may be private. */
    @Override
    public String toString() {
        return value.size() + " bytes at " + version;
    }
}
