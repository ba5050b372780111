package dev.grapevine.laboratory.simulate;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.cli.console.Output;
import dev.grapevine.simulation.report.HtmlReport;
import dev.grapevine.simulation.run.Outcome;
import dev.grapevine.simulation.run.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a scenario in virtual time. */
@Command(name = "simulate", description = Laboratory.SIMULATE, mixinStandardHelpOptions = true)
public final class SimulateCommand implements Callable<Integer> {
    @Mixin
    private Output output;

    @Mixin
    private ScenarioOptions options;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Write an HTML report with plots into this directory, and print its name on stderr.")
    private @Nullable Path report;

    @Override
    public Integer call() {
        Simulation simulation = options.simulation(options.scenario(), options.seed());
        long began = System.nanoTime();
        Outcome outcome = run(simulation);
        Summary summary = new Summary(outcome, Duration.ofNanos(System.nanoTime() - began));
        if (report != null) {
            write(outcome, report);
        }
        output.print(summary.json(), summary.text());
        return outcome.isSound() ? 0 : 1;
    }

    private Outcome run(Simulation simulation) {
        try {
            return output.during(simulation::progress, simulation::run);
        } catch (AssertionError violation) {
            throw new CommandFailure(
                    options.subject() + " --seed " + options.seed() + " violates an invariant (" + simulation.progress()
                            + ")",
                    violation);
        }
    }

    private void write(Outcome outcome, Path folder) {
        try {
            output.remark("grapevine: the report is " + HtmlReport.write(outcome, folder));
        } catch (IOException e) {
            throw new CommandFailure("cannot write the report into " + folder, e);
        }
    }
}
