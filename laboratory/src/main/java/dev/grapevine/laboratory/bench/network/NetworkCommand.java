package dev.grapevine.laboratory.bench.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.laboratory.bench.processes.Line;
import dev.grapevine.laboratory.bench.processes.LineOptions;
import dev.grapevine.laboratory.bench.processes.Mode;
import dev.grapevine.laboratory.bench.processes.Report;
import dev.grapevine.laboratory.bench.processes.RunOptions;
import dev.grapevine.laboratory.bench.processes.Sites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
            Optional<Sites> sites = Optional.empty();
            if (line.isPresent()) {
                sites = Optional.of(new Sites(assignment, line.get(), schedule.peers(), this::isFar));
            }
            Map<String, Object> results = new LinkedHashMap<>();
            for (Mode mode : chosen) {
                results.put(
                        mode.toString(), measure(mode, assignment.directory().resolve(mode.toString()), sites));
            }
            Map<String, Object> fields = new TreeMap<>(Map.of(
                    "cores",
                    Runtime.getRuntime().availableProcessors(),
                    "orderer",
                    run.goOrderer() == null ? "development" : "Fabric",
                    "modes",
                    results));
            sites.ifPresent(each -> fields.put("line", each.figures()));
            JsonNode report = Json.of(fields);
            output.print(report, NetworkReport.text(report));
            return Report.failures(report);
        });
    }

    private boolean isFar(int peer) {
        return peer % schedule.organisations >= Sites.near(schedule.organisations);
    }

    private Map<String, Object> measure(Mode mode, Path directory, Optional<Sites> sites) throws IOException {
        Map<String, Object> results = new LinkedHashMap<>();
        try (Consortium network = new Consortium(directory, mode, run, schedule, sites.map(Sites::namespaces))) {
            new Phases(network, schedule, results, text -> output.remark("grapevine: " + mode + ": " + text)).run();
        } catch (CommandFailure e) {
            results.put("failure", String.valueOf(e.getMessage()));
        }
        return results;
    }
}
