package dev.grapevine.proto.files;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayList;
import java.util.List;

/** A synced file survives a power cut only if its name does, and the name of each directory above it. */
public final class DurableDirectories {
    private DurableDirectories() {}

    /** Creates a directory and its missing parents, and syncs their names. An existing directory is left as it is. */
    public static void create(Path directory, FileAttribute<?>... attributes) throws IOException {
        // Some releases of Java 17 refuse a symbolic link to a directory.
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
            try {
                sync(parent);
            } catch (AccessDeniedException notListable) {
                // An operator's directory may admit new entries and forbid their listing, and then it cannot be synced.
            }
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
