package dev.grapevine.node.storage;

import dev.grapevine.base.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * How a folder is written, as a number that grows with every change which earlier versions would misread. It is kept in the folder's file
 * {@code format}; a folder without that file is of a version before there were numbers.
 *
 * @param number the newest that this version knows, and writes
 */
public record FolderFormat(int number) {
    /** The format of a node's whole directory, a peer's ledgers included. The number grows whenever they store something new. */
    public static final FolderFormat CURRENT = new FolderFormat(15);

    /**
     * Refuses a folder that is beyond this version.
     *
     * @throws IOException if a newer version has written there, or the number cannot be read
     */
    void check(Path folder) throws IOException {
        int found = read(folder);
        if (found > number) {
            throw new IOException(folder + " was written by a newer version: its format is " + found
                    + ", and this version supports formats up to " + number
                    + ". Start the version that wrote it, or use another directory; nothing was changed");
        }
    }

    /** Checks a folder that is in use by nobody else, and has earlier versions keep away from now on. */
    void claim(Path folder) throws IOException {
        check(folder);
        if (read(folder) != number) {
            file(folder).replace((number + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static int read(Path folder) throws IOException {
        DurableFile file = file(folder);
        String text = file.read()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip())
                .orElse("0");
        if (text.startsWith("restoring")) {
            throw new IOException(folder + " holds an unfinished restore; run 'grapevine ledger backup restore' again");
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IOException(
                    file + " does not contain a valid format number; remove it if no newer version has used this"
                            + " directory");
        }
    }

    private static DurableFile file(Path folder) {
        return new DurableFile(folder.resolve("format"));
    }
}
