package dev.grapevine.laboratory.bench;

import com.google.common.collect.Maps;
import com.google.common.math.Quantiles;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.laboratory.bench.rig.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures {@code grapevine dev}. */
@Command(
        name = "dev",
        description =
                "Measure the start, the transactions, a reload and the memory of 'grapevine dev' with a JavaScript contract. It needs Linux, Node.js and npm.",
        mixinStandardHelpOptions = true)
public final class DevBenchCommand implements Callable<Integer> {
    private static final int SUBMITS = 200;
    private static final String MANIFEST = """
            {"name": "counter", "version": "1.0.0", "main": "index.js", "dependencies": {"fabric-contract-api": "~2.5", "fabric-shim": "~2.5"}}""";
    private static final String CONTRACT = """
            module.exports.contracts = [class Counter extends require('fabric-contract-api').Contract {
                async count({stub}) { await stub.putState('count', Buffer.from(String(Number(await stub.getState('count')) + 1))); }
                async version() { return '%s'; }
            }];
            """;

    @Mixin
    private Output output;

    @Option(
            names = "--starts",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of new networks, over which each figure is the median (${DEFAULT-VALUE}).")
    private int starts;

    @Override
    public Integer call() {
        Usage.require(starts >= 1, "--starts must be at least 1");
        try (WorkFolder contract = WorkFolder.of(null)) {
            Files.writeString(contract.path().resolve("package.json"), MANIFEST);
            output.remark("grapevine: an unmeasured run installs the contract's dependencies and warms up the client");
            measure(contract.path());
            Map<String, List<Double>> samples = new LinkedHashMap<>();
            for (int run = 0; run < starts; run++) {
                measure(contract.path())
                        .forEach((name, value) -> samples.computeIfAbsent(name, key -> new ArrayList<>())
                                .add(value));
            }
            FigureText.print(
                    output,
                    Maps.transformValues(samples, values -> Quantiles.median().compute(values)));
            return 0;
        } catch (IOException e) {
            throw new CommandFailure("the benchmark could not be run", e);
        }
    }

    private static Map<String, Double> measure(Path contract) throws IOException {
        Map<String, Double> figures = new LinkedHashMap<>();
        try (DevProcess bare = new DevProcess(List.of())) {
            bare.awaitReady();
            figures.put("ready_without_contract_ms", bare.millisSinceStart());
        }
        Files.writeString(contract.resolve("index.js"), CONTRACT.formatted("old"));
        try (DevProcess dev = new DevProcess(List.of(contract.toString(), "--chaincode=counter"))) {
            dev.awaitReady();
            figures.put("ready_with_contract_ms", dev.millisSinceStart());
            try (Connection user = dev.connect()) {
                GatewayClient gateway = new GatewayClient(user, DevNetwork.CHANNEL);
                submit(gateway);
                figures.put("first_commit_ms", dev.millisSinceStart());
                List<Double> submits =
                        Stream.generate(() -> submit(gateway)).limit(SUBMITS).toList();
                figures.put("submit_p50_ms", Quantiles.median().compute(submits));
                figures.put("submit_p99_ms", Quantiles.percentiles().index(99).compute(submits));
                figures.put("edit_live_ms", edit(contract, gateway));
            }
            figures.put("peak_resident_mib", dev.peakMebibytes());
        }
        return figures;
    }

    private static double submit(GatewayClient gateway) {
        long start = System.nanoTime();
        long unused = gateway.commit(gateway.endorse(GatewayClient.Call.of("counter", List.of("count")), List.of()));
        return (System.nanoTime() - start) / 1e6;
    }

    private static double edit(Path contract, GatewayClient gateway) throws IOException {
        long start = System.nanoTime();
        Files.writeString(contract.resolve("index.js"), CONTRACT.formatted("new"));
        Outcomes.await(
                () -> gateway.evaluate(GatewayClient.Call.of("counter", List.of("version")))
                        .toStringUtf8()
                        .equals("new"),
                "the edited contract");
        return (System.nanoTime() - start) / 1e6;
    }
}
