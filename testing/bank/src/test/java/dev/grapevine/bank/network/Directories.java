package dev.grapevine.bank.network;

import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Removes what a long run no longer needs. */
public final class Directories {
    private Directories() {}

    /** Deletes a directory with its contents, if it exists. */
    public static void delete(Path directory) {
        try {
            PrivateFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
