package dev.grapevine.devnet;

import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;

/** A copy of all ledgers of a {@link DevNetwork}, with their private data. It can be restored any number of times until the network is closed. */
@PublicApi
public final class SavedState {
    private final Path directory;

    SavedState(Path directory) {
        this.directory = directory;
    }

    Path directory() {
        return directory;
    }
}
