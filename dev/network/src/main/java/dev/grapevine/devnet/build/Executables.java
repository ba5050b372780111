package dev.grapevine.devnet.build;

import com.google.common.base.Splitter;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds build tools. On Windows they are batch files, which Java starts only by their full names.
 *
 * @param searchPath the value of {@code PATH}
 */
record Executables(boolean windows, String searchPath) {
    static final Executables LOCAL =
            new Executables(File.separatorChar == '\\', Objects.toString(System.getenv("PATH"), ""));

    /** Returns the first word of a command that runs an installed tool. */
    String installed(String name) {
        if (!windows) {
            return name;
        }
        return Splitter.on(';').omitEmptyStrings().splitToList(searchPath.replace("\"", "")).stream()
                .flatMap(directory -> withExtension(new File(directory, name)).stream())
                .findFirst()
                .orElse(name);
    }

    /** Returns the first word of a command that runs a project's own script in the project's directory, if the script exists. */
    Optional<String> ofProject(Path project, String name) {
        if (windows) {
            return withExtension(project.resolve(name).toFile());
        }
        return Files.isExecutable(project.resolve(name)) ? Optional.of("./" + name) : Optional.empty();
    }

    /** Returns the file name for a compiled program. */
    String binary(String name) {
        return windows ? name + ".exe" : name;
    }

    private static Optional<String> withExtension(File file) {
        return Stream.of(".exe", ".cmd", ".bat")
                .map(extension -> file.getAbsolutePath() + extension)
                .filter(path -> new File(path).isFile())
                .findFirst();
    }
}
