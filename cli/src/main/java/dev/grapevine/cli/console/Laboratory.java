package dev.grapevine.cli.console;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/**
 * Loads the commands of the module {@code laboratory}. Its jars hold the simulator and classes that fake signatures, so they are on no node's class
 * path: they lie in a directory beside the command's jar. Until they are loaded, a placeholder stands for each of their commands in the help.
 */
public final class Laboratory {
    public static final String BENCH = "Benchmark peers on this machine, with real gRPC, TLS and signatures.";
    public static final String SIMULATE =
            "Simulate many peers in virtual time, with a scenario's network and faults. The same"
                    + " seed gives the same run.";
    public static final String SWEEP =
            "Run a scenario with many seeds, and report the seeds that violate an invariant. A"
                    + " failing seed is printed at once, and 'grapevine simulate' replays it.";
    public static final String ENDORSEMENTS = "Replay recorded proposals to this peer's endorser, offline, and compare"
            + " its messages to chaincodes and its responses with those of a Go peer.";

    private static final String DIRECTORY = "laboratory";
    private static final Map<Class<?>, String> IMPLEMENTATIONS = Map.of(
            Bench.class, "dev.grapevine.laboratory.BenchCommand",
            Simulate.class, "dev.grapevine.laboratory.simulate.SimulateCommand",
            Sweep.class, "dev.grapevine.laboratory.simulate.SweepCommand",
            Endorsements.class, "dev.grapevine.laboratory.recording.VerifyEndorsementsCommand");

    @Command(name = "bench", description = BENCH)
    public static final class Bench {}

    @Command(name = "simulate", description = SIMULATE)
    public static final class Simulate {}

    @Command(name = "sweep", description = SWEEP)
    public static final class Sweep {}

    /** The placeholder for {@code verify endorsements}. */
    @Command(name = "endorsements", description = ENDORSEMENTS)
    public static final class Endorsements {}

    private Laboratory() {}

    /** Returns the command that a placeholder stands for, if the class is a placeholder and the laboratory is loaded. */
    public static Optional<Class<?>> implementation(Class<?> placeholder) {
        try {
            String name = IMPLEMENTATIONS.get(placeholder);
            return name == null ? Optional.empty() : Optional.of(Class.forName(name));
        } catch (ClassNotFoundException notLoaded) {
            return Optional.empty();
        }
    }

    /** Says whether the arguments run or describe one of the laboratory's commands, and the laboratory is not loaded yet. */
    public static boolean mustBeLoadedFor(List<String> words) {
        List<String> named = words.indexOf("help") == 0 ? words.subList(1, words.size()) : words;
        boolean needed = !named.isEmpty()
                && switch (named.get(0)) {
                    case "bench", "simulate", "sweep", "completion" -> true;
                    case "verify" -> named.indexOf("endorsements") == 1;
                    default -> false;
                };
        return needed && implementation(Bench.class).isEmpty();
    }

    /**
     * Runs a command with the laboratory loaded, and returns its exit code. The product's classes are loaded again beside the laboratory's, because
     * the simulator's fixtures share packages with them, which requires one class loader.
     *
     * @throws CommandFailure if the laboratory's jars are missing or cannot be loaded
     */
    public static int run(String... arguments) {
        ClassLoader loader = new URLClassLoader(jars(), ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            loader.loadClass(IMPLEMENTATIONS.get(Bench.class));
            return (int) loader.loadClass(Installation.MAIN_CLASS)
                    .getMethod("run", String[].class)
                    .invoke(null, (Object) arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new CommandFailure("the jars in " + Installation.resolve(DIRECTORY) + " are incomplete", e);
        }
    }

    private static URL[] jars() {
        Path directory = Installation.resolve(DIRECTORY);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
            List<URL> jars = new ArrayList<>(List.of(Installation.jar().toUri().toURL()));
            for (Path file : files) {
                jars.add(file.toUri().toURL());
            }
            return jars.toArray(URL[]::new);
        } catch (IOException e) {
            throw new CommandFailure("this command needs the jars in", directory, e);
        }
    }
}
