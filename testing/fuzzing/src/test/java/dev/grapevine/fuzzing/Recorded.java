package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Data recorded from a real Fabric network, as further seeds where it is there. */
final class Recorded {
    /** Larger inputs only slow a fuzzer down. */
    private static final int MAX_BYTES = 64 << 10;

    private static final Path ROOT = Path.of(System.getProperty("grapevine.fixtures", "absent"));

    private Recorded() {}

    /** The files of a folder whose names end so; none if it is not there. */
    static List<ByteString> files(String folder, String ending) {
        Path path = ROOT.resolve(folder);
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
                    .sorted()
                    .map(Recorded::read)
                    .filter(bytes -> bytes.size() <= MAX_BYTES)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ByteString read(Path file) {
        try {
            return ByteString.copyFrom(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
