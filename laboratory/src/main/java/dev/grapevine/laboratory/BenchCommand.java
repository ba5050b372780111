package dev.grapevine.laboratory;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.ChannelsCommand;
import dev.grapevine.laboratory.bench.DevBenchCommand;
import dev.grapevine.laboratory.bench.FigureText;
import dev.grapevine.laboratory.bench.HistoryCommand;
import dev.grapevine.laboratory.bench.ValidateCommand;
import dev.grapevine.laboratory.bench.availability.AvailabilityCommand;
import dev.grapevine.laboratory.bench.network.DistanceCommand;
import dev.grapevine.laboratory.bench.network.NetworkCommand;
import dev.grapevine.laboratory.bench.processes.ProcessesCommand;
import dev.grapevine.simulation.bench.BenchSettings;
import dev.grapevine.simulation.bench.Benchmark;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures peers in this process, in the scenarios in which Fabric's gossip was measured. */
@Command(
        name = "bench",
        description = {
            Laboratory.BENCH,
            "Without a scenario, it lists the scenarios. A run takes one to three minutes."
                    + " laboratory/README.md explains the results."
        },
        subcommands = {
            ValidateCommand.class,
            ChannelsCommand.class,
            HistoryCommand.class,
            ProcessesCommand.class,
            AvailabilityCommand.class,
            NetworkCommand.class,
            DistanceCommand.class,
            DevBenchCommand.class
        },
        mixinStandardHelpOptions = true)
public final class BenchCommand implements Callable<Integer> {
    private static final int MAX_PEERS = 200;

    @Mixin
    private Output output;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SCENARIO",
            completionCandidates = Scenarios.class,
            description = "One of ${COMPLETION-CANDIDATES}.")
    private String scenario = "";

    @Option(
            names = "--peers",
            paramLabel = "N",
            defaultValue = "4",
            description = "Number of peers (${DEFAULT-VALUE}; 2 to " + MAX_PEERS + ").")
    private int peers;

    @Option(
            names = "--rate",
            paramLabel = "R",
            defaultValue = "400",
            description = "Blocks per second in throughput-open (${DEFAULT-VALUE}).")
    private double rate;

    @Option(
            names = "--entries",
            paramLabel = "R",
            defaultValue = "0",
            description = "Shared data entries of 300 bytes to write per second while blocks are disseminated at a"
                    + " steady rate (${DEFAULT-VALUE}).")
    private double entries;

    @Option(
            names = "--plain",
            description = "Disable Grapevine's extensions, so that the peers use only Fabric's protocol.")
    private boolean plain;

    @Option(names = "--durable", description = "Sync each peer's ledger to disk. By default ledgers are in memory.")
    private boolean durable;

    /** The names of all scenarios. */
    private static final class Scenarios implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Benchmark.values()).map(Benchmark::label).iterator();
        }
    }

    @Override
    public Integer call() throws IOException {
        Benchmark chosen = Benchmark.labelled(scenario)
                .orElseThrow(
                        () -> new WrongUsage("unknown scenario '" + scenario + "'; the scenarios are\n" + scenarios()));
        if (peers < 2 || peers > MAX_PEERS || rate <= 0) {
            throw new WrongUsage("--peers must be 2 to " + MAX_PEERS + ", and --rate more than 0");
        }
        try (WorkFolder folder = WorkFolder.of(null)) {
            JsonNode figures = Json.of(chosen.run(new BenchSettings(
                    peers,
                    rate,
                    entries,
                    !plain,
                    durable,
                    folder.path(),
                    what -> output.remark("grapevine: " + what))));
            output.print(figures, FigureText.text(figures));
            return 0;
        } catch (IllegalStateException e) {
            throw new CommandFailure("the benchmark could not be run: " + e.getMessage(), e);
        }
    }

    private static String scenarios() {
        return Arrays.stream(Benchmark.values())
                .map(each -> String.format("  %-18s %s", each.label(), each.summary()))
                .collect(Collectors.joining("\n"));
    }
}
