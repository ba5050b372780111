package dev.grapevine.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.Output;
import dev.grapevine.cli.WrongUsage;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.simulation.bench.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how fast a peer validates and commits, with everything that belongs to it. */
@Command(
        name = "validate",
        description = {
            "Measure how fast a peer of its own process validates and commits a chain that it reads from an ordering"
                    + " node on this machine.",
            "All transactions are valid. Each reads a key, writes some, and is endorsed by two organisations."
        },
        mixinStandardHelpOptions = true)
final class ValidateCommand implements Callable<Integer> {
    private static final int VALUE_BYTES = 200;

    @Mixin
    private Output output;

    @Option(
            names = "--transactions",
            paramLabel = "N",
            defaultValue = "200000",
            description = "How many transactions, rounded up to blocks of " + ValidationSpeed.BLOCK_TRANSACTIONS
                    + " (${DEFAULT-VALUE}). Each takes 5 KB of the disk, twice.")
    private long transactions;

    @Option(
            names = "--writes",
            paramLabel = "N",
            defaultValue = "2",
            description = "Keys that each transaction writes, with values of 200 bytes (${DEFAULT-VALUE}).")
    private int writes;

    @Mixin
    private MeasuredProgram program;

    @Override
    public Integer call() throws IOException {
        if (transactions < 1 || writes < 0) {
            throw new WrongUsage("--transactions must be at least 1, and --writes not negative");
        }
        try (WorkFolder folder = WorkFolder.of(program.directory);
                WorkFolder data = WorkFolder.of(null)) {
            ValidChains chain = new ValidChains(folder.path());
            if (!chain.exist()) {
                int each = ValidationSpeed.BLOCK_TRANSACTIONS;
                ValidChains.Load load =
                        new ValidChains.Load((transactions + each - 1) / each, each, writes, VALUE_BYTES);
                int port = Ports.free();
                output.during(() -> "making the chain", () -> chain.make(port, 1, load));
            }
            JsonNode figures = Json.of(measure(chain, data.path()));
            output.print(figures, BenchCommand.text(figures));
        }
        return 0;
    }

    private Map<String, Object> measure(ValidChains chain, Path data) throws IOException {
        try (RunningOrderer orderer = new RunningOrderer(chain);
                MeasuredPeer peer = new MeasuredPeer(chain, program.command(data), data)) {
            long height = orderer.height(ValidChains.FIRST);
            output.remark("grapevine: measuring " + (height - 2) + " blocks from " + chain.endpoint());
            peer.join(ValidChains.FIRST);
            return ValidationSpeed.of(peer, height);
        }
    }
}
