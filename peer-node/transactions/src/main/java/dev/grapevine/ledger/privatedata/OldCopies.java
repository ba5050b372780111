package dev.grapevine.ledger.privatedata;

import java.io.IOException;
import java.util.Optional;

/** The files of the data directory that hold a channel's private data, apart from its open database and the backups. */
public interface OldCopies {
    /** For a ledger that is alone in its directory. */
    OldCopies NONE = isRequested -> Optional.empty();

    /**
     * Deletes the copies that may hold purged data, unless they may be the only copy of other data. It blocks.
     *
     * @param isRequested whether an administrator has asked for this erasure
     * @return why such a copy remains; empty if none does
     */
    Optional<String> erase(boolean isRequested) throws IOException;
}
