package dev.grapevine.base;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Launches a main class of the tests' class path in a JVM of its own, with options that make it start quickly. */
public final class ChildJvm {
    private final Class<?> main;
    private final List<String> options = new ArrayList<>(List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Xmx512m",
            "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir")));
    private String classPath = System.getProperty("java.class.path");
    private List<String> wrapper = List.of();

    /**
     * A finished run.
     *
     * @param output the standard output and standard error
     */
    public record Result(int exitCode, String output) {}

    private ChildJvm(Class<?> main) {
        this.main = main;
    }

    public static ChildJvm of(Class<?> main) {
        return new ChildJvm(main);
    }

    /** Adds JVM options, which take precedence over the defaults. */
    public ChildJvm options(String... more) {
        options.addAll(List.of(more));
        return this;
    }

    /** Lets the process write its log, which tests otherwise discard. */
    public ChildJvm logging() {
        classPath = classPath();
        return this;
    }

    /** Runs the JVM under a command that runs its further arguments, such as {@code prlimit --nofile=256}. */
    public ChildJvm under(List<String> command) {
        wrapper = List.copyOf(command);
        return this;
    }

    /** Returns the command line for one launch. This takes some seconds when it creates the {@link CdsArchive}. */
    public List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(wrapper);
        command.add(java());
        command.addAll(CdsArchive.of(main, classPath).optionsOfNextLaunch());
        command.addAll(options);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    public ProcessBuilder builder(String... arguments) {
        return new ProcessBuilder(command(arguments));
    }

    /** Runs the class and waits for its end. */
    public Result run(String... arguments) throws IOException, InterruptedException {
        Process process = builder(arguments).redirectErrorStream(true).start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), output);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns this JVM's {@code java} binary, for a process with another class path. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Returns this JVM's class path without the logging provider that discards everything. */
    public static String classPath() {
        return String.join(
                File.pathSeparator,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> !entry.contains("slf4j-nop"))
                        .toList());
    }
}
