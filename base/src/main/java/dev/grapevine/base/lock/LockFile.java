package dev.grapevine.base.lock;

import dev.grapevine.base.files.FileLookup;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An exclusive lock on a file, which the operating system releases when the process ends. POSIX also releases it when the
 * process closes any other descriptor of that file, so a file that this process holds is never opened again.
 */
public final class LockFile implements Closeable {
    /** An open file keeps its key, even if it is deleted. */
    private static final Map<Object, FileChannel> HELD = new HashMap<>();

    private final FileChannel file;
    private final Object key;

    private LockFile(FileChannel file, Object key) {
        this.file = file;
        this.key = key;
    }

    /** Creates the file if necessary. The result is empty if this process or another holds the lock. */
    public static Optional<LockFile> tryTake(Path path) throws IOException {
        synchronized (HELD) {
            if (FileLookup.exists(path) && HELD.containsKey(keyOf(path))) {
                return Optional.empty();
            }
            FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            boolean taken = false;
            try {
                Object key = keyOf(path);
                taken = file.tryLock() != null && HELD.putIfAbsent(key, file) == null;
                return taken ? Optional.of(new LockFile(file, key)) : Optional.empty();
            } catch (OverlappingFileLockException heldByOtherCode) {
                return Optional.empty();
            } finally {
                if (!taken) {
                    file.close();
                }
            }
        }
    }

    private static Object keyOf(Path path) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(path, BasicFileAttributes.class).fileKey(), path.toRealPath());
    }

    @Override
    public void close() throws IOException {
        synchronized (HELD) {
            HELD.remove(key, file);
            file.close();
        }
    }
}
