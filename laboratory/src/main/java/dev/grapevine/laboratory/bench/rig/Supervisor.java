package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.WorkFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the command again in a second process, the driver, which does the measuring. A running JVM cannot enter a network namespace, so the driver
 * is started in a new one. All links are created there, and the kernel removes them with the last process.
 */
public final class Supervisor {
    private static final String DIRECTORY = "GRAPEVINE_DRIVER_DIRECTORY";
    private static final String ISOLATED = "GRAPEVINE_DRIVER_ISOLATED";
    /** The first command works for root, and the second where unprivileged users may create namespaces. */
    private static final List<List<String>> UNSHARE =
            List.of(List.of("unshare", "--net"), List.of("unshare", "--user", "--map-root-user", "--net"));

    private static final List<String> PROBE = List.of(
            "sh", "-c", "ip link add type bridge && ip link add type veth && unshare --net true && nsenter --version");

    /**
     * The supervisor passes these settings to the driver.
     *
     * @param isolated whether the driver has a network namespace of its own
     */
    public record Assignment(Path directory, boolean isolated) {}

    private Supervisor() {}

    /** Returns the assignment if this process is the driver. */
    static Optional<Assignment> assignment() {
        return Optional.ofNullable(System.getenv(DIRECTORY))
                .map(directory -> new Assignment(Path.of(directory), Boolean.parseBoolean(System.getenv(ISOLATED))));
    }

    /** Returns the JVM options for a Grapevine peer that the driver starts. */
    public static List<String> peerOptions() {
        return Linux.prefixed(ManagementFactory.getRuntimeMXBean().getInputArguments(), userOptions());
    }

    /** A killed JVM leaves its unpacked native libraries behind, so its temporary directory lies within the run's directory. */
    public static List<String> peerOptions(Path own) {
        return Linux.prefixed(peerOptions(), List.of("-Djava.io.tmpdir=" + own));
    }

    private static List<String> userOptions() {
        return Stream.of(System.getenv().getOrDefault("GRAPEVINE_JAVA_OPTS", "").split("\\s+"))
                .filter(option -> !option.isEmpty())
                .toList();
    }

    /** The launcher has put the user's options last. They are meant for the peers, and a profiler in the driver would only cost CPU time. */
    private static List<String> driverOptions() {
        List<String> options =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        userOptions().stream().filter(options::contains).forEach(option -> options.remove(options.lastIndexOf(option)));
        return options;
    }

    /** Makes the driver kill all processes that it has started when it exits, also after a signal. */
    static void killChildrenAtExit() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            List<ProcessHandle> children = ProcessHandle.current().children().toList();
            children.forEach(ProcessHandle::destroyForcibly);
            children.forEach(child -> child.onExit().join());
        }));
    }

    /**
     * Runs the driver, copies its output, and returns its exit code.
     *
     * @param isolate whether to use network namespaces where that is permitted
     */
    static int run(
            List<String> arguments, @Nullable Path directory, boolean isolate, PrintWriter out, PrintWriter err) {
        List<String> unshare = UNSHARE.stream()
                .filter(candidate -> isolate && Linux.succeeds(Linux.prefixed(candidate, PROBE)))
                .findFirst()
                .orElse(List.of());
        ProcessBuilder builder = new ProcessBuilder(Linux.prefixed(
                unshare, Linux.mortal(NodeProcess.java(Installation.MAIN_CLASS, driverOptions(), arguments))));
        CompletableFuture<Boolean> cleaned = new CompletableFuture<>();
        try (WorkFolder folder = WorkFolder.of(directory)) {
            builder.environment().put(DIRECTORY, folder.path().toString());
            builder.environment().put(ISOLATED, String.valueOf(!unshare.isEmpty()));
            Process driver = builder.start();
            // After a signal, the JVM must live until the driver has exited and this thread has removed the directory.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                driver.toHandle().destroy();
                cleaned.join();
            }));
            CompletableFuture<Void> remarks = CompletableFuture.runAsync(
                    () -> copy(driver.errorReader(StandardCharsets.UTF_8).lines(), err),
                    task -> new Thread(task, "driver-remarks").start());
            copy(driver.inputReader(StandardCharsets.UTF_8).lines(), out);
            remarks.join();
            return driver.onExit().join().exitValue();
        } catch (IOException e) {
            throw new CommandFailure("cannot start the benchmark's driver", e);
        } finally {
            cleaned.complete(true);
        }
    }

    private static void copy(Stream<String> lines, PrintWriter to) {
        lines.forEach(line -> {
            to.println(line);
            to.flush();
        });
    }
}
