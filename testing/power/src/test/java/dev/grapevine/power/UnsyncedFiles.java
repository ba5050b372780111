package dev.grapevine.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells which files have changed since their last sync, by their sizes and modification times. */
final class UnsyncedFiles {
    private record Version(Object inode, long size, FileTime modified) {
        static Version of(BasicFileAttributes file) {
            return new Version(file.fileKey(), file.size(), file.lastModifiedTime());
        }
    }

    private final Path root;
    private final Set<Version> synced = new HashSet<>();

    /** All present files must be on the disk. */
    UnsyncedFiles(Path root) throws IOException {
        this.root = root;
        Tree.entries(root).values().forEach(file -> synced.add(Version.of(file)));
    }

    /** Call this just before a file is synced. */
    void remove(Path file) throws IOException {
        try {
            synced.add(Version.of(Files.readAttributes(file, BasicFileAttributes.class)));
        } catch (NoSuchFileException deleted) {
            // It is no longer listed either.
        }
    }

    List<Path> list() throws IOException {
        List<Path> files = new ArrayList<>();
        Tree.entries(root).forEach((path, file) -> {
            if (file.isRegularFile() && file.size() > 0 && !synced.contains(Version.of(file))) {
                files.add(path);
            }
        });
        return files;
    }
}
