package dev.grapevine.cli.demo;

import dev.grapevine.cli.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folder of a command's files: a given folder, or a temporary folder that is removed with its contents. */
public record WorkFolder(Path path, boolean temporary) implements AutoCloseable {
    public static WorkFolder of(@Nullable Path given) {
        try {
            Path folder = given == null ? Files.createTempDirectory("grapevine") : Files.createDirectories(given);
            return new WorkFolder(folder.toAbsolutePath(), given == null);
        } catch (IOException e) {
            throw new CommandFailure("cannot make a folder for the files", e);
        }
    }

    @Override
    public void close() {
        if (temporary) {
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            } catch (IOException e) {
                throw new CommandFailure("cannot remove the temporary folder " + path, e);
            }
        }
    }
}
