package dev.grapevine.power;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads files that a running peer may delete at any moment. */
final class Tree {
    private Tree() {}

    /** Returns the files and directories below a root, if that exists. */
    static SortedMap<Path, BasicFileAttributes> entries(Path root) throws IOException {
        SortedMap<Path, BasicFileAttributes> entries = new TreeMap<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                entries.put(file, attributes);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                return failure instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, failure);
            }
        });
        return entries;
    }

    /** Returns no bytes for anything but a regular file. */
    static ByteString content(Path file) throws IOException {
        try {
            return Files.isRegularFile(file) ? ByteString.copyFrom(Files.readAllBytes(file)) : ByteString.EMPTY;
        } catch (NoSuchFileException deleted) {
            return ByteString.EMPTY;
        }
    }
}
