package dev.grapevine.ledger.backup;

import dev.grapevine.base.lock.LockFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** Locks the file {@code lock} of a directory, as a peer does with its own. The operating system releases the lock when the process ends. */
final class DirectoryLock {
    static final String FILE = "lock";

    private DirectoryLock() {}

    /** @param user names who else may be using the directory, for the error message */
    static Closeable take(Path directory, String user) throws IOException {
        return LockFile.tryTake(directory.resolve(FILE))
                .orElseThrow(() -> new IOException(user + " is using " + directory + "; try again when it has ended"));
    }
}
