package dev.grapevine.laboratory.bench.data;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.FigureText;
import dev.grapevine.laboratory.bench.rig.Usage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures shared data. */
@Command(
        name = "data",
        description =
                "Measure how soon all peers have an entry of shared data that one has written, and how soon it is on their disks. The peers share one process. A run takes about two minutes.",
        mixinStandardHelpOptions = true)
public final class DataCommand implements Callable<Integer> {
    private static final int MAX_PEERS = 200;
    private static final DataSharing.Size SIZE =
            new DataSharing.Size(2_000, Duration.ofSeconds(30), Duration.ofSeconds(40), 300, 20);

    @Mixin
    private Output output;

    @Option(
            names = "--peers",
            paramLabel = "N",
            defaultValue = "4",
            description = "Number of peers (${DEFAULT-VALUE}; 2 to " + MAX_PEERS + ").")
    private int peers;

    @Override
    public Integer call() throws IOException {
        Usage.requireRange("--peers", peers, 2, MAX_PEERS);
        try (WorkFolder folder = WorkFolder.of(null);
                DataSharing sharing = new DataSharing(SIZE, text -> output.remark("grapevine: " + text))) {
            sharing.start(folder.path(), peers);
            FigureText.print(output, sharing.measure());
            return 0;
        } catch (CompletionException e) {
            throw new CommandFailure("the benchmark could not be run", e);
        }
    }
}
