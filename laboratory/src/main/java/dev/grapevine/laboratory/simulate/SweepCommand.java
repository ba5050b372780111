package dev.grapevine.laboratory.simulate;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.simulation.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a scenario with many seeds. */
@Command(name = "sweep", description = Laboratory.SWEEP, mixinStandardHelpOptions = true)
public final class SweepCommand implements Callable<Integer> {
    @Mixin
    private Output output;

    @Mixin
    private ScenarioOptions options;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of seeds, starting at --seed (1000).")
    private int seeds;

    @Option(
            names = "--resume",
            paramLabel = "FILE",
            description = "Record each seed's result in this file, and resume after the last recorded seed.")
    private @Nullable Path file;

    private volatile String progress = "nothing has happened yet";

    @Override
    public Integer call() {
        if (seeds < 1) {
            throw new WrongUsage("--seeds is " + seeds + "; it must be at least 1");
        }
        Scenario scenario = options.scenario();
        SweepRecord record = new SweepRecord(file, options.subject());
        output.during(() -> progress, () -> run(scenario, record));
        output.print(json(record), text(record));
        return record.failed().isEmpty() ? 0 : 1;
    }

    private void run(Scenario scenario, SweepRecord record) {
        for (long seed = options.seed(); seed < options.seed() + seeds; seed++) {
            progress = "seed " + seed + ", " + record.failed().size() + " of " + record.done() + " have failed";
            if (!record.isDone(seed)) {
                List<String> violations = violations(scenario, seed);
                record.add(seed, violations);
                if (!violations.isEmpty()) {
                    report(seed, record);
                }
            }
        }
    }

    private List<String> violations(Scenario scenario, long seed) {
        try {
            return options.simulation(scenario, seed).run().violations();
        } catch (AssertionError broken) {
            return List.of(String.valueOf(broken.getMessage()));
        }
    }

    private void report(long seed, SweepRecord record) {
        output.remark("grapevine: seed " + seed + " fails: " + record.result(seed));
        output.remark("grapevine: again: grapevine simulate " + options.subject() + " --seed " + seed);
    }

    private ObjectNode json(SweepRecord record) {
        ObjectNode json = Json.object();
        json.put("sweep", options.subject()).put("seeds", record.done());
        ArrayNode failed = json.putArray("failed");
        record.failed().forEach(failed::add);
        return json;
    }

    private String text(SweepRecord record) {
        StringBuilder text =
                new StringBuilder(record.done() + " seeds, " + record.failed().size() + " failed");
        record.failed()
                .forEach(seed -> text.append("\n  ").append(seed).append(": ").append(record.result(seed)));
        return text.toString();
    }
}
