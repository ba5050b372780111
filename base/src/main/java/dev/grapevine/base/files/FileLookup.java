package dev.grapevine.base.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether files exist. {@link Files#exists} and its relatives return false for every error, whereas these methods throw unless
 * there is no such file. A broken symbolic link is an error too, because its volume may not be mounted.
 *
 * <p>Grapevine never matches the text of an operating system's error, because the host's language changes it. It uses the error's type or number,
 * or looks at the file again.
 */
public final class FileLookup {
    private FileLookup() {}

    public static boolean exists(Path path, LinkOption... options) throws IOException {
        return find(path, options).isPresent();
    }

    /** As {@link #exists}, but an error is an {@link UncheckedIOException}. */
    public static boolean existsUnchecked(Path path) {
        try {
            return exists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    public static boolean isDirectory(Path path) throws IOException {
        return find(path).filter(BasicFileAttributes::isDirectory).isPresent();
    }

    public static boolean isRegularFile(Path path) throws IOException {
        return find(path).filter(BasicFileAttributes::isRegularFile).isPresent();
    }

    /** Whether a path is a link whose target is known not to exist. */
    public static boolean isBrokenLink(Path path) {
        return Files.isSymbolicLink(path) && Files.notExists(path);
    }

    /** Lists a directory in the order of the names. The list is empty if there is no such directory. */
    public static List<Path> entries(Path directory) throws IOException {
        if (!isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (AccessDeniedException e) {
            throw new IOException(DeniedAccess.describe(directory), e);
        }
    }

    /** Returns the names of the {@link #entries}. */
    public static List<String> names(Path directory) throws IOException {
        return entries(directory).stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .toList();
    }

    /** Returns the regular files among the {@link #entries}. */
    public static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path entry : entries(directory)) {
            if (isRegularFile(entry)) {
                files.add(entry);
            }
        }
        return files;
    }

    private static Optional<BasicFileAttributes> find(Path path, LinkOption... options) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, options));
        } catch (AccessDeniedException e) {
            throw new IOException(DeniedAccess.describe(path), e);
        } catch (FileSystemException e) {
            // Java has no exception type for a path that leads through a regular file.
            Path parent = path.getParent();
            if (parent != null && !isDirectory(parent)) {
                return Optional.empty();
            }
            if (!(e instanceof NoSuchFileException)) {
                throw e;
            }
            if (Files.isSymbolicLink(path)) {
                throw new IOException(
                        path + " is a link to " + Files.readSymbolicLink(path)
                                + ", which does not exist; mount the volume that has it, and remove the link only if its target is no longer needed",
                        e);
            }
            return Optional.empty();
        }
    }
}
