package dev.grapevine.cli.demo;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The folder of a command's files: a given folder, or a temporary folder that is removed with its contents. */
public record WorkFolder(Path path, boolean temporary) implements AutoCloseable {
    public static WorkFolder of(@Nullable Path given) {
        try {
            Path folder = given == null ? Files.createTempDirectory("grapevine") : Files.createDirectories(given);
            return new WorkFolder(folder.toAbsolutePath(), given == null);
        } catch (IOException e) {
            throw new CommandFailure("cannot create a working directory", e);
        }
    }

    @Override
    public synchronized void close() {
        if (temporary) {
            try {
                PrivateFiles.deleteTree(path);
            } catch (IOException e) {
                throw new CommandFailure("cannot remove the temporary directory " + path, e);
            }
        }
    }
}
