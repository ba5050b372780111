package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** The world state as it was after the last committed block. */
public interface WorldState {
    /** Returns the entry of a key, or null if it does not exist. */
    @Nullable
    StateEntry get(Space space, ByteString key);

    /** The version of a key, or null if it does not exist. Cheaper than {@link #get} where values are large. */
    @Nullable
    Height version(Space space, ByteString key);

    /**
     * The public keys of a chaincode from {@code start} on, in the order of their bytes, up to and without {@code end}, which may be
     * empty for the last. Close it.
     */
    KeyCursor scan(ByteString namespace, ByteString start, ByteString end);

    /** Whether any key of a chaincode, public or hashed, has ever had metadata: if not, nobody needs to look for it. */
    boolean hasMetadata(ByteString namespace);
}
