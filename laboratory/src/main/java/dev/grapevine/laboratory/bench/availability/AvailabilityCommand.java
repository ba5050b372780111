package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Supervisor;
import dev.grapevine.laboratory.bench.rig.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what gateway clients notice of restarts, crashes and network faults. */
@Command(
        name = "availability",
        description = {
            "Count the calls of gateway clients that fail while peers restart, move or crash and while the network has faults. Two organisations have two peer processes each.",
            "It needs Linux with ip, ss, tc and nft, and either root or user namespaces. Failed calls are results, so the exit code is 1 only if an event could not be carried out."
        },
        mixinStandardHelpOptions = true)
public final class AvailabilityCommand implements Callable<Integer> {
    private static final int MAX_RATE = 50;

    @Mixin
    private Output output;

    @Option(
            names = "--events",
            paramLabel = "EVENT",
            split = ",",
            description =
                    "The events to measure, separated by commas; by default all. They always run in this order: ${COMPLETION-CANDIDATES}.")
    private List<Event> events = List.of();

    @Option(
            names = "--modes",
            paramLabel = "MODE",
            split = ",",
            description =
                    "The modes to measure, separated by commas: ${COMPLETION-CANDIDATES}. The default is grapevine-gossip, and with --peer-binary also go-direct.")
    private List<Mode> modes = List.of();

    @Option(
            names = "--rate",
            paramLabel = "R",
            defaultValue = "4",
            description = "Calls per second of all clients together (${DEFAULT-VALUE}; 2 to " + MAX_RATE + ").")
    private double rate;

    @Option(
            names = "--repeat",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Run each event this many times, and report the range (${DEFAULT-VALUE}). The rolling upgrade runs once.")
    private int repeat;

    @Mixin
    private RunOptions run;

    @Option(
            names = "--grapevine-binary",
            paramLabel = "PROGRAM",
            description = "The grapevine command of another installation, which is measured instead of this one.")
    private @Nullable String grapevine;

    @Option(
            names = "--old-grapevine-binary",
            paramLabel = "PROGRAM",
            description =
                    "The grapevine command from which the rolling upgrade starts. Without it, Grapevine's modes skip that event.")
    private @Nullable String oldGrapevine;

    @Option(
            names = "--old-peer-binary",
            paramLabel = "PROGRAM",
            description =
                    "Fabric's peer binary from which the rolling upgrade starts. Without it, the Go modes skip that event.")
    private @Nullable String oldGoPeer;

    @Override
    public Integer call() throws IOException {
        Usage.requireRange("--rate", rate, 2, MAX_RATE);
        Usage.require(repeat >= 1, "--repeat must be at least 1");
        List<Mode> chosen = run.modes(modes, List.of(Mode.GO_DIRECT));
        return run.supervise(true, assignment -> {
            checkSurroundings(assignment);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("calls_per_s", rate);
            fields.put("repeat", repeat);
            fields.put("modes", measure(chosen, assignment.directory()));
            return run.print(output, Optional.empty(), fields, AvailabilityReport::text);
        });
    }

    private void checkSurroundings(Supervisor.Assignment assignment) {
        if (!assignment.isolated()) {
            throw new CommandFailure(
                    "network namespaces are not available; they need ip, unshare and nsenter, and either root or user namespaces");
        }
        Stream.of("nft", "tc", "ss").forEach(tool -> Linux.run(List.of(tool, "-V"), ""));
        Stream.of(grapevine, oldGrapevine)
                .filter(Objects::nonNull)
                .forEach(program -> Linux.run(List.of(program, "--version"), ""));
        if (oldGoPeer != null) {
            Linux.run(List.of(oldGoPeer, "version"), "");
        }
    }

    private Map<String, Object> measure(List<Mode> chosen, Path directory) throws IOException {
        Set<Event> ordered = events.isEmpty() ? EnumSet.allOf(Event.class) : EnumSet.copyOf(events);
        Consumer<String> progress = Report.progress(output);
        try (Site site = new Site(directory.resolve("keys"))) {
            return Report.ofModes(chosen, (mode, figures) -> {
                Programs programs = mode.isGo()
                        ? new Programs(mode, run.goPeer(), oldGoPeer, run.goOrderer(), run.goPeer())
                        : new Programs(mode, grapevine, oldGrapevine, run.goOrderer(), run.goPeer());
                Path own = directory.resolve(mode.toString());
                new EventSeries(site, programs, own, rate, repeat, text -> progress.accept(mode + ": " + text))
                        .run(ordered, figures);
            });
        }
    }
}
