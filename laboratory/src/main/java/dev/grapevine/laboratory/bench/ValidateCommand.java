package dev.grapevine.laboratory.bench;

import static dev.grapevine.laboratory.bench.rig.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.laboratory.bench.rig.RunningOrderer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how fast a peer validates and commits, with everything that belongs to it. */
@Command(
        name = "validate",
        description = {
            "Measure how fast a peer process validates and commits a chain that it pulls from a" + " local orderer.",
            "All transactions are valid. Each reads a key, writes some, and is endorsed by two organisations.",
            "Without --dir, the blocks are generated while the peer reads them. The figures of each tenth of the run appear on stderr as it ends."
        },
        mixinStandardHelpOptions = true)
public final class ValidateCommand implements Callable<Integer> {
    /** A larger block would exceed the limit of a gRPC message. */
    private static final long MAX_BLOCK_BYTES = 90L << 20;
    /** A transaction has about this many bytes beside its values. */
    private static final int HEADER_BYTES = 5_000;
    /** Enough proposals at once to keep the peer busy. */
    private static final int CLIENTS = 32;
    /** A Grapevine peer still knows so many of its endorsements when they come back, as it does under a steady load. */
    private static final int ENDORSED = 16_000;
    /** A Grapevine peer keeps no more sets that wait for their block, and this process holds all transactions in memory. */
    private static final int MAX_ENDORSED = 60_000;

    @Mixin
    private Output output;

    @Option(
            names = "--transactions",
            paramLabel = "N",
            description =
                    "Number of transactions, rounded up to whole blocks (200000; with endorsement 16000, and at most 60000)."
                            + " Each needs 3 KB in the temporary directory, or 7 KB with a Go peer.")
    private @Nullable Integer transactions;

    @Option(
            names = "--block-transactions",
            paramLabel = "N",
            defaultValue = "" + ValidationSpeed.BLOCK_TRANSACTIONS,
            description = "Transactions in each block (${DEFAULT-VALUE}).")
    private int blockTransactions;

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            defaultValue = "inserts",
            description = "With 'inserts', the default, all keys are new. With 'updates', each transaction reads and"
                    + " overwrites one old key. With 'purges', each transaction also writes a private value, and"
                    + " one in 100 purges an old one.")
    private ChainLoad.Pattern workload;

    @Option(
            names = "--value-bytes",
            paramLabel = "N",
            defaultValue = "200",
            description = "Size of each public or private value (${DEFAULT-VALUE}).")
    private int valueBytes;

    @Option(
            names = "--restarts",
            paramLabel = "N",
            defaultValue = "3",
            description =
                    "How often the peer is started on the resulting ledger, and on an empty one (${DEFAULT-VALUE}).")
    private int restarts;

    @Option(
            names = "--writes",
            paramLabel = "N",
            defaultValue = "2",
            description = "Public keys that each transaction writes (${DEFAULT-VALUE}).")
    private int writes;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "1",
            description = "Different identities that submit the transactions, in turns (${DEFAULT-VALUE}).")
    private int clients;

    @Option(
            names = "--endorse",
            description = "Also measure endorsement: the peer first endorses the transactions, using chaincode as"
                    + " a service. A Go peer needs Fabric's ccaas builder for this.")
    private boolean endorse;

    @Option(
            names = "--private",
            description = "Like --endorse, but each transaction also writes a value to a collection.")
    private boolean privately;

    @Option(
            names = {"--idle-time", "--wait"},
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "With endorsement, how long the started peer stays idle before the first proposal"
                    + " (${DEFAULT-VALUE}).")
    private Duration idleTime;

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            description = "End the run after this time, even if transactions are left. The peer then does not restart.")
    private Duration timeLimit = ValidationSpeed.UNLIMITED;

    @Option(
            names = "--floor",
            description = "Start no peer, and measure the CPU time of a transaction's signatures and hashes alone.")
    private boolean floor;

    @Mixin
    private MeasuredProgram program;

    @Override
    public Integer call() throws IOException {
        boolean byPeer = endorse || privately;
        ChainLoad load = load(byPeer);
        if (floor) {
            return measureFloor(load);
        }
        try (WorkFolder folder = program.folder(byPeer);
                WorkFolder data = WorkFolder.of(null)) {
            ValidChains chain = new ValidChains(folder.path());
            if (!chain.exist()) {
                int port = Ports.free();
                output.during(
                        () -> "generating the chain",
                        () -> chain.make(port, 1, program.keepsChain() ? load : ChainLoad.NONE));
            } else {
                output.remark(
                        "grapevine: the chain in " + folder.path() + " is reused, with its own workload and length");
            }
            output.remark("grapevine: the peer's ledger and log are in " + data.path());
            Map<String, Object> figures;
            try (Peer peer = program.start(chain, data.path(), Map.of())) {
                figures = byPeer
                        ? endorseAndMeasure(chain, peer, load.blocks())
                        : program.keepsChain() ? measureStored(chain, peer) : measureStreamed(chain, peer, load);
                if (restarts > 0 && !figures.containsKey(ValidationSpeed.UNFINISHED)) {
                    output.remark("grapevine: all " + row(figures) + "; restarting");
                    figures.putAll(restarts(chain, peer));
                }
            }
            print(Json.of(figures));
        }
        return 0;
    }

    private int measureFloor(ChainLoad load) throws IOException {
        try (WorkFolder folder = WorkFolder.of(null)) {
            ValidChains chain = new ValidChains(folder.path());
            chain.make(Ports.free(), 1, ChainLoad.NONE);
            FigureText.print(output, new ValidationFloor(chain, load).measure());
        }
        return 0;
    }

    private ChainLoad load(boolean byPeer) {
        long wanted = transactions != null ? transactions : byPeer ? ENDORSED : 200_000;
        require(wanted >= 1 && writes >= 0, "--transactions must be at least 1, and --writes not negative");
        require(
                blockTransactions >= 1 && valueBytes >= 1 && restarts >= 0,
                "--block-transactions and --value-bytes must be at least 1, and --restarts not negative");
        require(
                clients >= 1 && !(byPeer && clients > 1),
                "--clients must be at least 1, and cannot be combined with --endorse or --private");
        require(
                !idleTime.isNegative() && (byPeer || idleTime.isZero()),
                "--idle-time must not be negative, and needs --endorse or --private");
        require(timeLimit.toSeconds() >= 1, "--time-limit must be at least 1s");
        require(!(floor && byPeer), "--floor cannot be combined with --endorse or --private");
        require(
                !byPeer || wanted <= MAX_ENDORSED,
                "the peer endorses at most " + MAX_ENDORSED + " transactions; lower --transactions");
        require(
                !byPeer
                        || (workload == ChainLoad.Pattern.INSERTS
                                && blockTransactions == ValidationSpeed.BLOCK_TRANSACTIONS),
                "--workload and --block-transactions cannot be combined with --endorse or --private");
        require(
                workload != ChainLoad.Pattern.UPDATES || writes >= 2,
                "the workload 'updates' needs --writes of at least 2");
        require(
                HEADER_BYTES + (long) writes * valueBytes <= MAX_BLOCK_BYTES / blockTransactions,
                "a block would exceed 90 MiB; lower --block-transactions, --writes or --value-bytes");
        long blocks = (wanted + blockTransactions - 1) / blockTransactions;
        ChainLoad load = new ChainLoad(workload, blocks, blockTransactions, writes, valueBytes, clients);
        if (workload == ChainLoad.Pattern.PURGES) {
            require(!program.keepsChain(), "a stored chain has no private data; omit --dir");
            require(
                    PrivatePushes.blockBytes(load) <= PrivatePushes.MOST_WAITING_BYTES,
                    "the private data of a block would exceed 32 MiB; lower --block-transactions or --value-bytes");
        }
        return load;
    }

    private Map<String, Object> measureStored(ValidChains chain, Peer peer) throws IOException {
        try (RunningOrderer orderer = new RunningOrderer(chain, chain.ordererData())) {
            int stored = orderer.warmUp(ValidChains.FIRST);
            peer.join(ValidChains.FIRST);
            return speed(peer, stored, () -> {}).measure(ChainLoad.FIRST_BLOCK, orderer.height(ValidChains.FIRST));
        }
    }

    private Map<String, Object> measureStreamed(ValidChains chain, Peer peer, ChainLoad load) throws IOException {
        try (PrivatePushes pushes = new PrivatePushes(chain, load, peer);
                StreamingOrderer orderer = new StreamingOrderer(chain, load, pushes)) {
            peer.join(ValidChains.FIRST);
            ValidationSpeed speed = speed(peer, blockTransactions, orderer::check);
            Map<String, Object> figures = speed.measure(ChainLoad.FIRST_BLOCK, load.height());
            if (workload == ChainLoad.Pattern.PURGES) {
                Results.requirePrivateData(peer, speed.height() - 1);
            }
            return figures;
        }
    }

    /** One more block is endorsed than is measured: its commit shows that the peer has found the ordering node again. */
    private Map<String, Object> endorseAndMeasure(ValidChains network, Peer peer, long blocks) throws IOException {
        LoadChaincode.Writes each = new LoadChaincode.Writes(writes, valueBytes, privately ? valueBytes : 0);
        try (EndorsedChains chain = new EndorsedChains(network, peer, each)) {
            peer.join(ValidChains.FIRST);
            chain.deploy();
            Uninterruptibles.sleepUninterruptibly(idleTime.toNanos(), TimeUnit.NANOSECONDS);
            long deployed = chain.blocks();
            int all = Math.toIntExact((blocks + 1) * blockTransactions);
            ProcessLoad load = peer.load();
            output.during(() -> "endorsing " + all + " transactions", () -> chain.endorse(all, CLIENTS));
            Map<String, Object> figures = new LinkedHashMap<>();
            figures.put("endorsing", ValidationSpeed.figures(load, all));
            try (RunningOrderer orderer = chain.order()) {
                figures.putAll(speed(peer, blockTransactions, () -> {}).measure(deployed + 1, chain.blocks()));
            }
            return figures;
        }
    }

    private ValidationSpeed speed(Peer peer, int transactionsInBlock, Runnable check) {
        return new ValidationSpeed(
                peer, transactionsInBlock, timeLimit, check, tenth -> output.remark("grapevine: " + row(tenth)));
    }

    /** No orderer runs, so the empty ledger stays empty. */
    private Map<String, Object> restarts(ValidChains chain, Peer peer) throws IOException {
        long height = peer.info().getHeight();
        peer.process().stop();
        try (WorkFolder data = WorkFolder.of(null);
                Peer empty = program.start(chain, data.path(), Map.of())) {
            empty.join(ValidChains.FIRST);
            empty.process().stop();
            return Restarts.compare(peer, height, empty, restarts);
        }
    }

    /** Returns the plain numbers among some figures as one line. */
    private static String row(Map<String, Object> figures) {
        return Json.of(figures).properties().stream()
                .filter(figure -> figure.getValue().isNumber())
                .map(figure -> figure.getKey() + "=" + figure.getValue())
                .collect(Collectors.joining(" "));
    }

    /** The text has a line for each measure of the tenths, with a column for each tenth. */
    private void print(JsonNode figures) {
        ObjectNode text = figures.deepCopy();
        for (JsonNode tenth : text.remove("tenths")) {
            for (Map.Entry<String, JsonNode> figure : tenth.properties()) {
                String name = "tenths." + figure.getKey();
                text.put(name, text.path(name).asText() + String.format(Locale.ROOT, "%10s", figure.getValue()));
            }
        }
        output.print(figures, FigureText.text(text));
    }
}
