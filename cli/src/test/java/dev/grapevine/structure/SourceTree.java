package dev.grapevine.structure;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    /** The directories of the modules that the top POM lists. */
    static List<String> modules() {
        return matches(Pattern.compile("<module>([^<]+)"), read(TOP.resolve("pom.xml")));
    }

    /** The files of a module's main code, by their class names without {@code dev.grapevine}. */
    static Map<String, Path> mainClasses(String module) {
        Path root = TOP.resolve(module).resolve("src/main/java/dev/grapevine");
        if (Files.notExists(root)) {
            return Map.of();
        }
        return files(root, ".java")
                .collect(Collectors.toMap(
                        file -> root.relativize(file)
                                .toString()
                                .replace(".java", "")
                                .replace(File.separatorChar, '.'),
                        file -> file));
    }

    /** The first group of each match. */
    static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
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
