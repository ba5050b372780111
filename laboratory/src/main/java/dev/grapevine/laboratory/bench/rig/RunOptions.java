package dev.grapevine.laboratory.bench.rig;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and the start of the benchmarks that run a network of processes under a {@link Supervisor}. */
public final class RunOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = {"--peer-binary", "--peer"},
            paramLabel = "PROGRAM",
            description = "Fabric's peer binary for the Go modes. It finds its core.yaml in FABRIC_CFG_PATH.")
    private @Nullable String goPeer;

    @Option(
            names = {"--orderer-binary", "--orderer"},
            paramLabel = "PROGRAM",
            description = "Fabric's orderer binary, which then serves all modes instead of the development orderer. It"
                    + " finds its orderer.yaml in FABRIC_CFG_PATH.")
    private @Nullable String goOrderer;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "A new or empty directory that keeps the logs and ledgers; by default a temporary one.")
    private @Nullable Path directory;

    /** The work of the driver's process. */
    public interface Measurement {
        /** Prints the report, and returns a sentence for each part that could not be measured. */
        List<String> run(Supervisor.Assignment assignment) throws IOException;
    }

    public @Nullable String goPeer() {
        return goPeer;
    }

    /** Returns Fabric's peer for a Go mode, and this installation for the others. */
    public Program program(Mode mode) {
        return new Program(mode, mode.isGo() ? goPeer : null);
    }

    /** Prints a report, to which it adds the cores, the orderer and the line. Returns a sentence for each mode that has failed. */
    public List<String> print(
            Output output, Optional<Sites> sites, Map<String, Object> fields, Function<JsonNode, String> text) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("cores", Runtime.getRuntime().availableProcessors());
        report.put("orderer", goOrderer == null ? "development" : "Fabric");
        sites.ifPresent(each -> report.put("line", each.figures()));
        report.putAll(fields);
        JsonNode json = Json.of(report);
        output.print(json, text.apply(json));
        return Report.failures(json);
    }

    public @Nullable String goOrderer() {
        return goOrderer;
    }

    /** Returns the modes that the user has named. The default is Grapevine's gossip, after the given Go modes if there is a Go peer. */
    public List<Mode> modes(List<Mode> named, List<Mode> goModes) {
        if (named.isEmpty()) {
            return goPeer == null
                    ? List.of(Mode.GRAPEVINE_GOSSIP)
                    : Stream.concat(goModes.stream(), Stream.of(Mode.GRAPEVINE_GOSSIP))
                            .toList();
        }
        if (goPeer == null && named.stream().anyMatch(Mode::isGo)) {
            throw new WrongUsage("a Go mode needs Fabric's peer binary; name it with --peer-binary");
        }
        return named.stream().distinct().toList();
    }

    /** Starts the driver, or measures if this process is the driver. Returns the exit code. */
    public int supervise(boolean isolate, Measurement measurement) throws IOException {
        Optional<Supervisor.Assignment> assignment = Supervisor.assignment();
        if (assignment.isEmpty()) {
            checkSurroundings();
            CommandLine root = spec.root().commandLine();
            CommandLine own = spec.commandLine();
            return Supervisor.run(root.getParseResult().originalArgs(), directory, isolate, own.getOut(), own.getErr());
        }
        Supervisor.killChildrenAtExit();
        List<String> failures = measurement.run(assignment.get());
        if (!failures.isEmpty()) {
            throw new CommandFailure(String.join("\n", failures));
        }
        return 0;
    }

    private void checkSurroundings() throws IOException {
        if (directory != null && Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                if (files.findAny().isPresent()) {
                    throw new WrongUsage("the directory " + directory + " is not empty; name a new one with --dir");
                }
            }
        }
        if (!Files.isReadable(Path.of("/proc/self/status"))) {
            throw new CommandFailure("/proc is missing: this benchmark needs Linux");
        }
        requireRunnable(goPeer);
        requireRunnable(goOrderer);
    }

    /** A wrong path or a missing configuration is reported now, and not after the modes that do not need it. */
    private static void requireRunnable(@Nullable String program) {
        if (program != null) {
            Linux.run(List.of(program, "version"), "");
        }
    }
}
