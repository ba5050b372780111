package dev.grapevine.migration.takeover;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Holds the locks of a Go peer's data directory, so that neither a Go peer nor one of its {@code peer node} commands runs there. They are
 * {@code flock} locks. Java's own file locks are {@code fcntl} locks, which do not exclude those, so this class calls the C library. It loads no
 * native code unless a Go peer has used the directory. The operating system releases the locks when the process ends.
 */
public final class GoPeerLock implements AutoCloseable {
    /** The empty LevelDB databases that Fabric opens as locks. Its {@code unjoin} drops the transient store under the second one alone. */
    private static final List<String> DATABASES = List.of("ledgersData/fileLock", "transientStoreFileLock");

    private static final int EXCLUSIVE_WITHOUT_WAITING = 2 | 4;

    private final Queue<Runnable> releases = new ConcurrentLinkedQueue<>();

    /** Another process holds a lock. */
    public static final class HeldException extends IOException {
        private static final long serialVersionUID = 1L;

        private HeldException(Path database) {
            super("lock is already acquired on file " + database
                    + ": a Go peer or one of its commands is using this data directory");
        }
    }

    interface CLibrary extends Library {
        @Nullable
        Pointer fopen(String path, String mode);

        int fileno(Pointer file);

        int flock(int descriptor, int operation);

        int fclose(Pointer file);

        String strerror(int error);
    }

    private GoPeerLock() {}

    /**
     * Takes the locks that exist below a {@code peer.fileSystemPath}. It creates no lock database, because those databases are the Go peer's to
     * initialise.
     *
     * @throws HeldException if another process holds one
     * @throws IOException if one cannot be taken for another reason
     */
    public static GoPeerLock take(Path directory) throws IOException {
        GoPeerLock locks = new GoPeerLock();
        try {
            for (String name : DATABASES) {
                if (!Platform.isWindows() && FileLookup.exists(directory.resolve(name + "/CURRENT"))) {
                    locks.lock(directory.resolve(name));
                }
            }
            return locks;
        } catch (IOException e) {
            locks.close();
            throw e;
        } catch (LinkageError e) {
            throw new IOException("cannot load the native code that locks the Go peer's directory: " + e, e);
        }
    }

    private void lock(Path database) throws IOException {
        CLibrary c = Native.load(Platform.C_LIBRARY_NAME, CLibrary.class);
        Path path = database.resolve("LOCK");
        // The file may belong to root. Only NFS needs a writable descriptor for the lock.
        Pointer file = c.fopen(path.toString(), !FileLookup.exists(path) || Files.isWritable(path) ? "ae" : "re");
        if (file == null) {
            throw new IOException("cannot open " + path + ": " + c.strerror(Native.getLastError()));
        }
        releases.add(() -> c.fclose(file));
        if (c.flock(c.fileno(file), EXCLUSIVE_WITHOUT_WAITING) != 0) {
            int error = Native.getLastError();
            int wouldBlock = Platform.isLinux() ? 11 : 35;
            throw error == wouldBlock
                    ? new HeldException(database)
                    : new IOException("cannot lock " + path + ": " + c.strerror(error));
        }
    }

    @Override
    public void close() {
        for (Runnable release = releases.poll(); release != null; release = releases.poll()) {
            release.run();
        }
    }
}
