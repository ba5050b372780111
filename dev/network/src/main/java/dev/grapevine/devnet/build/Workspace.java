package dev.grapevine.devnet.build;

import com.google.common.base.Throwables;
import dev.grapevine.base.Printable;
import dev.grapevine.base.ProcessFamily;
import dev.grapevine.devnet.support.Outcomes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The directories of one contract's builds.
 *
 * @param output a directory of the network, which outlasts a restart
 * @param progress receives the lines for the developer
 */
public record Workspace(Path sources, Path output, Consumer<String> progress) {
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration LONG_BUILD = Duration.ofSeconds(30);
    private static final int SHOWN_BYTES = 16 << 10;

    /** Runs a build tool in the directory of the sources. An interrupt stops the tool. */
    void run(String... command) throws IOException {
        run(Map.of(), command);
    }

    /** Runs a build tool with further environment variables. */
    void run(Map<String, String> variables, String... command) throws IOException {
        String text = String.join(" ", command);
        progress.accept("running " + text);
        // A daemon that the tool leaves behind would keep a pipe open.
        Path log = output.resolve("build.log");
        ProcessFamily family = new ProcessFamily("GRAPEVINE_BUILD_PROCESS");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(sources.toFile()).redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        Process tool = start(family, builder);
        try {
            if (!Outcomes.holdsWithin(LONG_BUILD, () -> !tool.isAlive())) {
                progress.accept("the build is still running, and its output is in " + log);
            }
            if (Outcomes.awaitUnlimited(tool.onExit()).exitValue() != 0) {
                throw new IOException("the build failed: '" + text + "' exited with status " + tool.exitValue() + "\n"
                        + excerpt(log));
            }
        } finally {
            if (tool.isAlive()) {
                family.terminate(GRACE);
            }
        }
    }

    /** Starts a process that has no input and one stream of output. */
    private static Process start(ProcessFamily family, ProcessBuilder command) throws IOException {
        try {
            Process process = family.start(command.redirectErrorStream(true));
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new IOException(
                    "cannot run " + command.command().get(0) + ": " + Printable.reason(Throwables.getRootCause(e))
                            + "; check that it is installed and on the PATH",
                    e);
        }
    }

    private static String excerpt(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            String start = new String(in.readNBytes(SHOWN_BYTES), StandardCharsets.UTF_8);
            return withoutColours(start).stripTrailing() + (in.read() < 0 ? "" : "\n… the rest is in " + log);
        }
    }

    /** Removes the colour codes that some programs print even without a terminal. */
    public static String withoutColours(String output) {
        return output.replaceAll("\\e\\[[0-9;]*m|\\r", "");
    }
}
