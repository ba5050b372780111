package dev.grapevine.cli.demo;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node in a process of its own, which can be ended and started again; its log goes to a file. */
public class NodeProcess {
    private static final long PATIENCE_SECONDS = 10;
    private static final int LAST_LINES = 15;

    private final String name;
    private final ProcessBuilder builder;
    private final Path log;
    private @Nullable Process process;

    /** @param variables of its environment, besides those of this process */
    public NodeProcess(String name, List<String> command, Map<String, String> variables, Path log) {
        this.name = name;
        this.log = log;
        this.builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(variables);
    }

    /**
     * The command that runs a program of this very build.
     *
     * @param options of the virtual machine
     */
    public static List<String> java(String program, List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program));
        command.addAll(arguments);
        return command;
    }

    /** Keeps the {@code CORE_…} variables of the user's shell from the node. They describe another peer, and would override its file. */
    final void ignoreCoreVariables() {
        builder.environment().keySet().removeIf(variable -> variable.startsWith("CORE_"));
    }

    public final void start() {
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new CommandFailure("cannot start " + name, e);
        }
    }

    public final boolean isAlive() {
        return process != null && process.isAlive();
    }

    /**
     * The process of the last start.
     *
     * @throws IllegalStateException if the node was never started
     */
    public final ProcessHandle handle() {
        if (process == null) {
            throw new IllegalStateException(name + " was never started");
        }
        return process.toHandle();
    }

    /** SIGKILL: the process has ended when this method returns. */
    public final void kill() {
        if (process != null) {
            await(process.destroyForcibly());
        }
    }

    /** SIGTERM, and SIGKILL if the process does not end in time. */
    public final void stop() {
        if (process != null) {
            process.destroy();
            if (!await(process)) {
                kill();
            }
        }
    }

    private static boolean await(Process running) {
        try {
            return running.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The end of its log, for the explanation of a failure. */
    public final String lastWords() {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        } catch (IOException e) {
            return "(its log " + log + " cannot be read: " + e.getMessage() + ")";
        }
    }

    public final String name() {
        return name;
    }
}
