package dev.grapevine.ledger.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Locks the file {@code lock} of a directory, as a peer does with its own. The operating system releases the lock when the process ends. */
final class DirectoryLock {
    static final String FILE = "lock";

    private DirectoryLock() {}

    /** @param user names who else may be using the directory, for the error message */
    static Closeable take(Path directory, String user) throws IOException {
        FileChannel file =
                FileChannel.open(directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean taken = false;
        try {
            taken = file.tryLock() != null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            taken = false;
        } finally {
            if (!taken) {
                file.close();
            }
        }
        if (!taken) {
            throw new IOException(user + " is using " + directory + "; try again when it has ended");
        }
        return file;
    }
}
