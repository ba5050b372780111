package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.laboratory.bench.rig.Usage;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures {@code GetHistoryForKey}. */
@Command(
        name = "history",
        description =
                "Measure how long a chaincode takes to read the whole history of a key from a peer that runs in its own process. The changes lie in blocks of "
                        + ValidationSpeed.BLOCK_TRANSACTIONS + " transactions. A Go peer needs Fabric's ccaas builder.",
        mixinStandardHelpOptions = true)
public final class HistoryCommand implements Callable<Integer> {
    private static final int MAX_TRANSACTIONS = 60_000;
    private static final int CLIENTS = 32;
    private static final int QUERIES = 11;

    @Mixin
    private Output output;

    @Option(
            names = "--changes",
            paramLabel = "N",
            defaultValue = "1200",
            description = "How often the key is changed (${DEFAULT-VALUE}).")
    private int changes;

    @Option(
            names = "--every",
            paramLabel = "N",
            defaultValue = "1",
            description = "Every Nth transaction changes the key, and the others write other keys (${DEFAULT-VALUE}).")
    private int every;

    @Option(
            names = "--bytes",
            paramLabel = "N",
            defaultValue = "200",
            description = "The size of each value (${DEFAULT-VALUE}).")
    private int bytes;

    @Mixin
    private MeasuredProgram program;

    @Override
    public Integer call() throws IOException {
        Usage.require(
                changes >= 1 && every >= 1 && bytes >= 1 && (long) changes * every <= MAX_TRANSACTIONS,
                "--changes, --every and --bytes must be at least 1, and --changes times --every at most "
                        + MAX_TRANSACTIONS);
        try (WorkFolder folder = program.folder(true);
                WorkFolder data = WorkFolder.of(null)) {
            ValidChains network = new ValidChains(folder.path());
            network.make(Ports.free(), 1, ChainLoad.NONE);
            try (Peer peer = program.start(network, data.path(), Map.of());
                    EndorsedChains chain = new EndorsedChains(network, peer, new LoadChaincode.Writes(1, bytes, 0))) {
                peer.join(ValidChains.FIRST);
                chain.deploy();
                output.during(
                        () -> "endorsing " + changes * every + " transactions",
                        () -> chain.endorse(
                                changes * every,
                                CLIENTS,
                                number -> number % every == 0 ? LoadChaincode.CHANGE : "write"));
                chain.awaitCommit();
                FigureText.print(output, measure(peer, chain));
            }
        }
        return 0;
    }

    private Map<String, Object> measure(Peer peer, EndorsedChains chain) {
        double[] millis = new double[QUERIES];
        ProcessLoad load = peer.load();
        try (Connection user = peer.connect("User1")) {
            for (int query = 0; query < QUERIES; query++) {
                long start = System.nanoTime();
                long found = chain.readHistory(user);
                millis[query] = (System.nanoTime() - start) / 1e6;
                if (found != changes) {
                    throw new CommandFailure("the history has " + found + " changes instead of " + changes);
                }
            }
        }
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("changes", changes);
        figures.put("first_ms", millis[0]);
        Arrays.sort(millis);
        figures.put("median_ms", millis[QUERIES / 2]);
        figures.put("cpu_ms_each", load.ownSeconds() * 1e3 / QUERIES);
        return figures;
    }
}
