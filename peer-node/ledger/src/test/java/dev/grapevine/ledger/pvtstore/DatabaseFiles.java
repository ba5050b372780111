package dev.grapevine.ledger.pvtstore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the files of an open database, as somebody with access to its disk would. */
final class DatabaseFiles {
    private DatabaseFiles() {}

    /** Returns each file's bytes as Latin-1 text. If a compaction replaces a file meanwhile, the directory is read again, to include the new file. */
    static Map<Path, String> read(Path directory) throws IOException {
        Map<Path, String> contents = new LinkedHashMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(file -> !Files.isDirectory(file)).toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return contents;
        } catch (NoSuchFileException | UncheckedIOException e) {
            if (!Files.isDirectory(directory)
                    || !(e instanceof NoSuchFileException || e.getCause() instanceof NoSuchFileException)) {
                throw e;
            }
            return read(directory);
        }
    }
}
