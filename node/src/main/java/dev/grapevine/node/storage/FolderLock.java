package dev.grapevine.node.storage;

import dev.grapevine.base.Printable;
import dev.grapevine.base.lock.DirectoryOwner;
import dev.grapevine.base.lock.LockFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second node away from a node's folder. Two would be one identity in two places, and neither could open the other's
 * ledgers. The operating system gives it back when a process ends, however it ends.
 */
public final class FolderLock implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FolderLock.class);
    private static final Duration LOOK = Duration.ofMillis(200);

    private final LockFile file;
    private final Path folder;
    private final FolderFormat format;

    private FolderLock(LockFile file, Path folder, FolderFormat format) {
        this.file = file;
        this.folder = folder;
        this.format = format;
    }

    /**
     * Takes a directory without waiting, and leaves its format number as it is until {@link #claim}.
     *
     * @return empty if the directory is in use
     * @throws IOException if it cannot be written to, or is of a newer version
     */
    public static Optional<FolderLock> tryTake(Path folder, FolderFormat format) throws IOException {
        format.check(folder);
        return LockFile.tryTake(folder.resolve("lock")).map(file -> new FolderLock(file, folder, format));
    }

    /** Makes earlier versions refuse the directory. Call it before the first change. */
    public void claim() throws IOException {
        format.claim(folder);
    }

    /**
     * Takes a folder, or waits until whoever has it is gone. One that a newer version has written is left as it is.
     *
     * @param format what will be written there
     * @param patience how long to wait
     * @param given ends the waiting when it says so
     * @throws IOException if the folder is still in use then, cannot be written to, or is of a newer version
     */
    public static FolderLock take(Path folder, FolderFormat format, Duration patience, BooleanSupplier given)
            throws IOException {
        long end = System.nanoTime() + patience.toNanos();
        Optional<FolderLock> lock = tryTake(folder, format);
        if (lock.isEmpty() && !patience.isZero()) {
            log.warn(
                    "Data directory is locked by another process: {}; waiting up to {} s",
                    folder,
                    patience.toSeconds());
        }
        while (lock.isEmpty()) {
            if (System.nanoTime() - end >= 0 || given.getAsBoolean()) {
                throw new IOException("another process is using " + folder
                        + "; stop it, or give this node its own directory (peer.fileSystemPath for a peer)");
            }
            // The other process gives no signal when it ends.
            LockSupport.parkNanos(LOOK.toNanos());
            if (Thread.currentThread().isInterrupted()) {
                throw new IOException("interrupted while waiting for " + folder);
            }
            lock = tryTake(folder, format);
        }
        try {
            new DirectoryOwner(folder).warnIfRoot();
            lock.get().claim();
            return lock.get();
        } catch (IOException | RuntimeException e) {
            lock.get().close();
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            log.warn("Cannot release the data directory: {}", Printable.reason(e));
        }
    }
}
