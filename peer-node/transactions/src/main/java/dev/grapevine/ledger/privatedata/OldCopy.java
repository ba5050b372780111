package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Space;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** What can still be read of a channel in files that the peer no longer uses. Two objects for the same files are equal. */
public interface OldCopy {
    /**
     * The blocks of a copy.
     *
     * @param first the first block of which it has the content or the key history
     * @param lastHashes the header hash of the last block. A damaged copy may show several after a rollback
     */
    record Blocks(long first, long last, Set<ByteString> lastHashes) {}

    /** Receives private data in any order. The files may also show rows twice, and rows that were deleted long ago. */
    interface Reader {
        void committed(SetId id, ByteString set);

        /** The endorser's height is 0 if it is not known. */
        void uncommitted(PrivateWriteSet set);

        void value(Space collection, ByteString key, ByteString value);

        /** A part of the files cannot be searched, and may hold anything. */
        void unreadable();
    }

    /** Returns nothing if the copy has no block. */
    Optional<Blocks> blocks() throws IOException;

    void read(Reader reader) throws IOException;

    /** Whether data that was purged below a height may be in the files although {@link #read} does not show it. */
    boolean mayHidePurges(long height) throws IOException;

    /** Whether a Go peer may run on these files again. */
    boolean isWayBack();
}
