package dev.grapevine.laboratory.bench.features;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Times one operation after the other on both kinds of peer. */
@Command(
        name = "features",
        description = {
            "Measure the wall time and the CPU time of single operations: calls, Deliver, commits, gossip, snapshots, starts, commands, rich queries and the libraries.",
            "With --peer-binary, a Go peer of v3.1 does the same work in turns, and the report ends with the geometric mean of the CPU ratios. It needs Linux, and about six minutes."
        },
        mixinStandardHelpOptions = true)
public final class FeaturesCommand implements Callable<Integer> {
    private static final int MAX_PERCENT = 200;

    @Mixin
    private Output output;

    @Option(names = "--only", paramLabel = "REGEX", description = "Measure only the rows whose names contain a match.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--scale",
            paramLabel = "PERCENT",
            defaultValue = "100",
            description = "Scale the numbers of keys, blocks, channels and calls (${DEFAULT-VALUE}; 1 to " + MAX_PERCENT
                    + ").")
    private int percent;

    @Option(names = "--no-warm-up", description = "Switch off the warm-up of Grapevine's peers, which saves a minute.")
    private boolean cold;

    @Mixin
    private RunOptions run;

    @Override
    public Integer call() throws IOException {
        if (percent < 1 || percent > MAX_PERCENT) {
            throw new WrongUsage("--scale must be 1 to " + MAX_PERCENT);
        }
        Size size = new Size(percent);
        List<Row> rows = Stream.of(
                        OperatorRows.first(size, !cold),
                        CallRows.of(size),
                        BlockRows.of(size),
                        LibraryRows.of(size),
                        CommandRows.of(size),
                        OperatorRows.last(size))
                .flatMap(List::stream)
                .filter(row -> only.matcher(row.name()).find())
                .toList();
        if (rows.isEmpty()) {
            throw new WrongUsage("--only matches no row");
        }
        return run.supervise(false, assignment -> measure(rows, size, assignment.directory()));
    }

    private List<String> measure(List<Row> rows, Size size, Path directory) throws IOException {
        FeatureReport report = new FeatureReport();
        Consumer<String> progress = Report.progress(output);
        try (Stand ours = new Stand(
                        directory.resolve("grapevine"),
                        run.program(Mode.GRAPEVINE_GOSSIP),
                        run.goOrderer(),
                        size,
                        !cold);
                Stand theirs = run.goPeer() == null
                        ? null
                        : new Stand(
                                directory.resolve("go"), run.program(Mode.GO_GOSSIP), run.goOrderer(), size, false)) {
            List<Stand> stands = theirs == null ? List.of(ours) : List.of(ours, theirs);
            for (Row row : rows) {
                progress.accept(row.name());
                try {
                    report.add(row, row.measure(stands));
                } catch (CommandFailure e) {
                    progress.accept("failed: " + e.getMessage());
                    report.fail(row, String.valueOf(e.getMessage()));
                }
            }
        }
        run.print(output, Optional.empty(), report.figures(), FeatureReport::text);
        return report.failures();
    }
}
