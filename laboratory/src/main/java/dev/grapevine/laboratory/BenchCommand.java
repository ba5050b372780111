package dev.grapevine.laboratory;

import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.laboratory.bench.ChannelsCommand;
import dev.grapevine.laboratory.bench.DevBenchCommand;
import dev.grapevine.laboratory.bench.HistoryCommand;
import dev.grapevine.laboratory.bench.ValidateCommand;
import dev.grapevine.laboratory.bench.availability.AvailabilityCommand;
import dev.grapevine.laboratory.bench.data.DataCommand;
import dev.grapevine.laboratory.bench.features.FeaturesCommand;
import dev.grapevine.laboratory.bench.network.DistanceCommand;
import dev.grapevine.laboratory.bench.network.NetworkCommand;
import dev.grapevine.laboratory.bench.processes.ProcessesCommand;
import picocli.CommandLine.Command;

/** Lists the benchmarks. */
@Command(
        name = "bench",
        description = {Laboratory.BENCH, "laboratory/README.md explains the results."},
        subcommands = {
            ValidateCommand.class,
            ChannelsCommand.class,
            HistoryCommand.class,
            ProcessesCommand.class,
            AvailabilityCommand.class,
            NetworkCommand.class,
            DistanceCommand.class,
            FeaturesCommand.class,
            DataCommand.class,
            DevBenchCommand.class
        },
        mixinStandardHelpOptions = true)
public final class BenchCommand {}
