package dev.grapevine.base.files;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.List;

/** A synced file survives a power cut only if its name does, and the name of each directory above it. */
public final class DurableDirectories {
    private DurableDirectories() {}

    /** Creates a directory and its missing parents, and syncs their names. An existing directory is left as it is. */
    public static void create(Path directory, FileAttribute<?>... attributes) throws IOException {
        if (FileLookup.isDirectory(directory)) {
            return;
        }
        List<Path> changed = new ArrayList<>();
        for (Path parent = directory.toAbsolutePath().getParent(); parent != null; parent = parent.getParent()) {
            changed.add(parent);
            if (FileLookup.exists(parent)) {
                break;
            }
        }
        Files.createDirectories(directory, attributes);
        for (Path parent : changed) {
            syncIfListable(parent);
        }
    }

    /**
     * Makes a file, or a directory with all that is in it, survive a power cut under its name. Call it before reporting that the files are
     * written. A symbolic link is followed only if it is the top, and a device or a pipe has nothing to sync.
     */
    public static void syncTree(Path top) throws IOException {
        if (FileLookup.isDirectory(top) || FileLookup.isRegularFile(top)) {
            Path real = Files.isSymbolicLink(top) ? top.toRealPath() : top;
            syncContent(real);
            syncIfListable(parentOf(real));
        }
    }

    /** Renames a file or a tree within a file system. After a power cut, the new name has all of its content or none. */
    public static void move(Path draft, Path target) throws IOException {
        syncContent(draft);
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        syncIfListable(parentOf(target));
    }

    /** Deletes a file if it exists, so that a power cut does not bring it back. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncIfListable(parentOf(file));
        }
    }

    private static void syncContent(Path entry) throws IOException {
        BasicFileAttributes kind = Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (kind.isDirectory()) {
            for (Path child : FileLookup.entries(entry)) {
                syncContent(child);
            }
            sync(entry);
        } else if (kind.isRegularFile()) {
            // Windows syncs only a file that is open for writing. Elsewhere, a read-only file must be synced too.
            boolean needsWriting = File.separatorChar != '/' && Files.isWritable(entry);
            try (FileChannel file =
                    FileChannel.open(entry, needsWriting ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
                file.force(true);
            }
        }
    }

    private static Path parentOf(Path entry) {
        return entry.toAbsolutePath().resolveSibling("");
    }

    private static void syncIfListable(Path directory) throws IOException {
        try {
            sync(directory);
        } catch (AccessDeniedException notListable) {
            // An operator's directory may admit new entries and forbid their listing, and then it cannot be synced.
        }
    }

    /** Makes the names in a directory survive a power cut. It does nothing on Windows, where Java cannot open a directory. */
    public static void sync(Path directory) throws IOException {
        if (File.separatorChar == '/') {
            try (FileChannel open = FileChannel.open(directory, StandardOpenOption.READ)) {
                open.force(true);
            }
        }
    }
}
