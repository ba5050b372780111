package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.laboratory.bench.rig.Line;
import dev.grapevine.laboratory.bench.rig.LineOptions;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Sites;
import dev.grapevine.laboratory.bench.rig.Testbed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures a whole network at saturation, after a restart and when it is warm. */
@Command(
        name = "network",
        description = {
            "Measure the transactions per second that two or more organisations commit for gateway clients with a p99 of up to 2 s, and each process's CPU time: after a restart, after five minutes, and under twice that load.",
            "It needs Linux, and about ten minutes for each mode. With --round-trip, the second half of the organisations is at the far site. GRAPEVINE_JAVA_OPTS applies to Grapevine's peers."
        },
        mixinStandardHelpOptions = true)
public final class NetworkCommand implements Callable<Integer> {
    @Mixin
    private Output output;

    @Mixin
    private Schedule schedule;

    @Option(
            names = "--modes",
            paramLabel = "MODE",
            split = ",",
            description =
                    "The modes to measure, separated by commas: ${COMPLETION-CANDIDATES}. The default is grapevine-gossip, and with --peer-binary also go-direct.")
    private List<Mode> modes = List.of();

    @Mixin
    private RunOptions run;

    @Mixin
    private LineOptions distance;

    @Override
    public Integer call() throws IOException {
        schedule.check();
        Optional<Line> line = distance.line();
        List<Mode> chosen = run.modes(modes, List.of(Mode.GO_DIRECT));
        if (schedule.needsRichQueries() && chosen.stream().anyMatch(Mode::isGo)) {
            throw new WrongUsage(
                    "a Go peer would need CouchDB for the workload 'scans'; name a Grapevine mode with --modes");
        }
        return run.supervise(line.isPresent(), assignment -> {
            Testbed testbed = Testbed.create(assignment, line, schedule.peers(), this::isFar);
            Map<String, Object> results = Report.ofModes(chosen, (mode, figures) -> {
                Path directory = assignment.directory().resolve(mode.toString());
                try (Consortium consortium = new Consortium(directory, testbed, mode, run, schedule)) {
                    new Phases(
                                    consortium,
                                    mode,
                                    schedule,
                                    figures,
                                    text -> output.remark("grapevine: " + mode + ": " + text))
                            .run();
                }
            });
            return run.print(output, testbed.sites(), Map.of("modes", results), NetworkReport::text);
        });
    }

    private boolean isFar(int peer) {
        return peer % schedule.organisations >= Sites.near(schedule.organisations);
    }
}
