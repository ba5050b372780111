package dev.grapevine.ledger.backup;

import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells the next start that the ledgers of a data directory have come from a backup, and so may be outdated. */
public record RestoreMark(Path data) {
    static final String FILE = "restored";

    /** This value names the initiator of the restore. */
    enum Author {
        OPERATOR,
        SETUP
    }

    void set(Author author) throws IOException {
        new DurableFile(data.resolve(FILE)).replace(author.name().getBytes(StandardCharsets.UTF_8));
    }

    public boolean isSet() {
        return FileLookup.existsUnchecked(data.resolve(FILE));
    }

    boolean isBy(Author author) throws IOException {
        return isSet()
                && Files.readString(data.resolve(FILE), StandardCharsets.ISO_8859_1)
                        .equals(author.name());
    }

    public void clear() throws IOException {
        Files.deleteIfExists(data.resolve(FILE));
    }
}
