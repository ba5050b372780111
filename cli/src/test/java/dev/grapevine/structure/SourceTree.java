package dev.grapevine.structure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists the files of the checkout. */
final class SourceTree {
    static final Path TOP = Path.of("..");

    private SourceTree() {}

    static List<Path> javaFiles() {
        try (Stream<Path> folders = Files.find(TOP, 3, (path, is) -> is.isDirectory() && path.endsWith("src"))) {
            return folders.flatMap(sources -> files(sources, ".java")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Stream<Path> files(Path folder, String ending) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
