package dev.grapevine.cli.warmup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary directory that does not outlive a killed process. A shell waits for the end of a pipe from this process, and then deletes the
 * directory. If there is no shell, or it is killed with its container, the next such directory removes the abandoned one.
 */
final class ScratchDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchDirectory.class);
    private static final String PREFIX = "grapevine-warm-up-";
    private static final String REMOVER = "trap '' HUP INT TERM; read -r line; exec rm -rf -- \"$1\"";

    private final Path path;
    private final Optional<Process> remover;
    private final FileChannel lock;

    ScratchDirectory(Path parent) throws IOException {
        path = Files.createTempDirectory(parent, PREFIX);
        remover = startRemover(path);
        try {
            lock = openLock(path);
        } catch (IOException e) {
            delete();
            throw e;
        }
    }

    private static Optional<Process> startRemover(Path directory) {
        try {
            return Optional.of(new ProcessBuilder("/bin/sh", "-c", REMOVER, "sh", directory.toString())
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start());
        } catch (IOException noShell) {
            return Optional.empty();
        }
    }

    private static FileChannel openLock(Path directory) throws IOException {
        return FileChannel.open(
                directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE, NOFOLLOW_LINKS);
    }

    /** Marks the directory as being in use, removes this user's abandoned ones, and returns it. */
    Path claim() throws IOException {
        if (lock.tryLock() == null) {
            throw new IOException("another process is removing " + path);
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(path.resolveSibling(""), PREFIX + "*")) {
            for (Path other : all) {
                if (!other.getFileName().equals(path.getFileName())) {
                    removeIfAbandoned(other);
                }
            }
        }
        return path;
    }

    private void removeIfAbandoned(Path other) {
        try {
            if (Files.isDirectory(other, NOFOLLOW_LINKS)
                    && Files.getOwner(other, NOFOLLOW_LINKS).equals(Files.getOwner(path))) {
                try (FileChannel itsLock = openLock(other)) {
                    if (itsLock.tryLock() != null) {
                        PrivateFiles.deleteTree(other);
                    }
                }
            }
        } catch (IOException | UncheckedIOException | OverlappingFileLockException e) {
            LOG.debug("Cannot remove an abandoned directory: {}", other, e);
        }
    }

    private void delete() throws IOException {
        try {
            PrivateFiles.deleteTree(path);
        } finally {
            if (remover.isPresent()) {
                remover.get().getOutputStream().close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            delete();
        }
    }
}
