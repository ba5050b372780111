package dev.grapevine.laboratory.bench.network;

import com.google.common.collect.Maps;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.laboratory.bench.rig.Line;
import dev.grapevine.laboratory.bench.rig.LineOptions;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures large messages on a long line. The modes take turns, so that a change in the machine's speed affects all of them. */
@Command(
        name = "distance",
        description = {
            "Measure large messages on a long line: catching up from an orderer and from a peer, a follower's lag, the bytes on the line, and pushes of private data.",
            "It needs Linux and --round-trip, and about two minutes for each mode and run. GRAPEVINE_JAVA_OPTS applies to Grapevine's peers."
        },
        mixinStandardHelpOptions = true)
public final class DistanceCommand implements Callable<Integer> {
    @Mixin
    private Output output;

    @Mixin
    private LineOptions distance;

    @Option(
            names = "--parts",
            paramLabel = "PART",
            split = ",",
            description = "The parts to measure, separated by commas: ${COMPLETION-CANDIDATES}. The default is all.")
    private List<DistanceRun.Part> parts = List.of(DistanceRun.Part.values());

    @Option(
            names = "--repeat",
            paramLabel = "N",
            defaultValue = "1",
            description = "Measure this many new networks in each mode, and report the medians (${DEFAULT-VALUE}).")
    private int repeat;

    @Option(
            names = "--modes",
            paramLabel = "MODE",
            split = ",",
            description =
                    "The modes to measure, separated by commas. The default is grapevine-gossip, and with --peer-binary also go-gossip.")
    private List<Mode> modes = List.of();

    @Mixin
    private RunOptions run;

    @Override
    public Integer call() throws IOException {
        Line line = distance.line().orElseThrow(() -> new WrongUsage("the line needs --round-trip, such as 100ms"));
        List<Mode> chosen = run.modes(modes, List.of(Mode.GO_GOSSIP));
        if (!chosen.stream().allMatch(Mode::isGossip)) {
            throw new WrongUsage("a direct mode has no follower; --modes takes go-gossip and grapevine-gossip");
        }
        Usage.require(repeat >= 1, "--repeat must be at least 1");
        return run.supervise(true, assignment -> {
            Testbed testbed = Testbed.create(
                    assignment, Optional.of(line), DistantPeers.PEERS, peer -> peer != DistantPeers.LEADER);
            Map<String, DistanceReport> reports = new LinkedHashMap<>();
            for (int number = 1; number <= repeat; number++) {
                for (Mode mode : chosen) {
                    output.remark("grapevine: " + mode + ": run " + number);
                    Path directory = assignment.directory().resolve(mode + "-" + number);
                    DistanceReport report = reports.computeIfAbsent(mode.toString(), first -> new DistanceReport());
                    try (DistantPeers peers = new DistantPeers(directory, testbed, mode, run)) {
                        new DistanceRun(peers, testbed.sites().orElseThrow().cable(), report).measure(parts);
                    } catch (CommandFailure e) {
                        report.note("failure", String.valueOf(e.getMessage()));
                    }
                }
            }
            return run.print(
                    output,
                    testbed.sites(),
                    Map.of("modes", Maps.transformValues(reports, DistanceReport::figures)),
                    DistanceReport::text);
        });
    }
}
