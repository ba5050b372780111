package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Space;
import java.io.IOException;
import java.util.Optional;

/** The files of the data directory that hold a channel's private data, apart from its open database and the completed backups. */
public interface OldCopies {
    /** For a ledger that is alone in its directory. */
    OldCopies NONE = purges -> Optional.empty();

    /** Answers whether a block from a given number on has purged a key. */
    interface PurgedKeys {
        boolean has(Space collection, ByteString key, long fromBlock);
    }

    /**
     * The purges that an erasure covers.
     *
     * @param height the last block that has purged a key, plus one
     * @param isRequested whether an administrator has asked for this erasure
     * @param isRepeated whether an earlier erasure has covered them, so that this one only looks for copies that have come back
     */
    record Purges(long height, PurgedKeys keys, boolean isRequested, boolean isRepeated) {}

    /**
     * Deletes the copies that may hold purged data, unless they may be the only copy of other data. It blocks.
     *
     * @return why such a copy remains; empty if none does
     */
    Optional<String> erase(Purges purges) throws IOException;
}
