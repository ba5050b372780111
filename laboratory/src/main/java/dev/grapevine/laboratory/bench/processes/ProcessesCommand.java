package dev.grapevine.laboratory.bench.processes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.Output;
import dev.grapevine.cli.WrongUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures block dissemination between peers as they are deployed: in processes of their own, with ledgers on disk. */
@Command(
        name = "processes",
        description = {
            "Measure how blocks of valid transactions reach the peers of one organisation, each in its own process with"
                    + " a ledger on disk: delays, CPU time, bytes, memory, the start, and the failure of the leader.",
            "It needs Linux. Each peer gets its own network namespace if the user is root or may create user"
                    + " namespaces. GRAPEVINE_JAVA_OPTS applies to Grapevine's peers."
        },
        mixinStandardHelpOptions = true)
public final class ProcessesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Mixin
    private Plan plan;

    @Option(
            names = "--modes",
            paramLabel = "MODE",
            split = ",",
            description =
                    "The modes to measure, separated by commas: ${COMPLETION-CANDIDATES}. In a direct mode, every"
                            + " peer pulls from the orderer. The default is grapevine-gossip, and with --peer-binary also both Go modes.")
    private List<Mode> modes = List.of();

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
            names = "--loopback",
            description = "Use the loopback interface even where network namespaces are available. Bytes sent and a"
                    + " killed leader are then not measured.")
    private boolean loopback;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "A new or empty directory that keeps the logs and ledgers; by default a temporary one.")
    private @Nullable Path directory;

    @Override
    public Integer call() throws IOException {
        plan.check();
        List<Mode> chosen = chosenModes();
        Optional<Supervisor.Assignment> assignment = Supervisor.assignment();
        if (assignment.isEmpty()) {
            checkSurroundings();
            CommandLine root = spec.root().commandLine();
            CommandLine own = spec.commandLine();
            return Supervisor.run(
                    root.getParseResult().originalArgs(), directory, !loopback, own.getOut(), own.getErr());
        }
        plan.requireFit(Runtime.getRuntime().maxMemory());
        Supervisor.killChildrenAtExit();
        JsonNode report = Json.of(new Driver(plan, assignment.get(), goPeer, goOrderer, output::remark).run(chosen));
        output.print(report, Report.text(report));
        List<String> failures = Report.failures(report);
        if (!failures.isEmpty()) {
            throw new CommandFailure(String.join("\n", failures));
        }
        return 0;
    }

    private List<Mode> chosenModes() {
        if (modes.isEmpty()) {
            return goPeer == null
                    ? List.of(Mode.GRAPEVINE_GOSSIP)
                    : List.of(Mode.GO_GOSSIP, Mode.GO_DIRECT, Mode.GRAPEVINE_GOSSIP);
        }
        if (goPeer == null && modes.stream().anyMatch(Mode::isGo)) {
            throw new WrongUsage("a Go mode needs Fabric's peer binary; name it with --peer-binary");
        }
        return modes.stream().distinct().toList();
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
