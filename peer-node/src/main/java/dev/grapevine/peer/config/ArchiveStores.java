package dev.grapevine.peer.config;

import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.peer.PeerOptions;
import java.util.Optional;

/** Chooses the store of a peer's archive from its settings. */
public final class ArchiveStores {
    private ArchiveStores() {}

    /** Returns the configured store, if there is one, without contacting it. The caller closes it. */
    public static Optional<ObjectStore> open(PeerOptions options) {
        return options.serviceSettings().retention().archive().map(DirectoryStore::new);
    }
}
