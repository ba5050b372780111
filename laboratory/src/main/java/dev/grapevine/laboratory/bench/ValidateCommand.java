package dev.grapevine.laboratory.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.Output;
import dev.grapevine.cli.WrongUsage;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.node.server.Ports;
import dev.grapevine.simulation.bench.ProcessLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how fast a peer validates and commits, with everything that belongs to it. */
@Command(
        name = "validate",
        description = {
            "Measure how fast a peer process validates and commits a chain that it pulls from a" + " local orderer.",
            "All transactions are valid. Each reads a key, writes some, and is endorsed by two organisations."
        },
        mixinStandardHelpOptions = true)
final class ValidateCommand implements Callable<Integer> {
    private static final int VALUE_BYTES = 200;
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
            description = "Number of transactions, rounded up to blocks of " + ValidationSpeed.BLOCK_TRANSACTIONS
                    + " (200000; with endorsement 16000, and at most 60000). Each needs 10 KB of disk space.")
    private @Nullable Integer transactions;

    @Option(
            names = "--writes",
            paramLabel = "N",
            defaultValue = "2",
            description = "Keys that each transaction writes, with values of 200 bytes (${DEFAULT-VALUE}).")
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
            description = "Like --endorse, but each transaction also writes a value of 200 bytes to a collection.")
    private boolean privately;

    @Option(
            names = {"--idle-time", "--wait"},
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "With endorsement, how long the started peer stays idle before the first proposal"
                    + " (${DEFAULT-VALUE}).")
    private Duration idleTime;

    @Mixin
    private MeasuredProgram program;

    @Override
    public Integer call() throws IOException {
        boolean byPeer = endorse || privately;
        long wanted = transactions != null ? transactions : byPeer ? ENDORSED : 200_000;
        if (wanted < 1 || writes < 0) {
            throw new WrongUsage("--transactions must be at least 1, and --writes not negative");
        }
        if (clients < 1 || (byPeer && clients > 1)) {
            throw new WrongUsage("--clients must be at least 1, and cannot be combined with --endorse or --private");
        }
        if (idleTime.isNegative() || (!byPeer && !idleTime.isZero())) {
            throw new WrongUsage("--idle-time must not be negative, and needs --endorse or --private");
        }
        if (byPeer && wanted > MAX_ENDORSED) {
            throw new WrongUsage("the peer endorses at most " + MAX_ENDORSED + " transactions; lower --transactions");
        }
        long blocks = (wanted + ValidationSpeed.BLOCK_TRANSACTIONS - 1) / ValidationSpeed.BLOCK_TRANSACTIONS;
        try (WorkFolder folder = program.folder(byPeer);
                WorkFolder data = WorkFolder.of(null)) {
            ValidChains chain = new ValidChains(folder.path());
            if (!chain.exist()) {
                ValidChains.Load load = byPeer
                        ? ValidChains.Load.NONE
                        : new ValidChains.Load(
                                blocks, ValidationSpeed.BLOCK_TRANSACTIONS, writes, VALUE_BYTES, clients);
                int port = Ports.free();
                output.during(() -> "generating the chain", () -> chain.make(port, 1, load));
            }
            JsonNode figures =
                    Json.of(byPeer ? endorseAndMeasure(chain, data.path(), blocks) : measure(chain, data.path()));
            output.print(figures, BenchCommand.text(figures));
        }
        return 0;
    }

    private Map<String, Object> measure(ValidChains chain, Path data) throws IOException {
        try (RunningOrderer orderer = new RunningOrderer(chain, chain.ordererData());
                MeasuredPeer peer = new MeasuredPeer(chain, program.command(data), data)) {
            long height = orderer.height(ValidChains.FIRST);
            orderer.warmUp(ValidChains.FIRST);
            output.remark("grapevine: measuring " + (height - 2) + " blocks from " + chain.endpoint());
            peer.join(ValidChains.FIRST);
            return ValidationSpeed.of(peer, 2, height);
        }
    }

    /** One more block is endorsed than is measured: its commit shows that the peer has found the ordering node again. */
    private Map<String, Object> endorseAndMeasure(ValidChains network, Path data, long blocks) throws IOException {
        LoadChaincode.Writes each = new LoadChaincode.Writes(writes, VALUE_BYTES, privately ? VALUE_BYTES : 0);
        try (MeasuredPeer peer = new MeasuredPeer(network, program.command(data), data);
                EndorsedChains chain = new EndorsedChains(network, peer, each)) {
            peer.join(ValidChains.FIRST);
            chain.deploy();
            Uninterruptibles.sleepUninterruptibly(idleTime.toNanos(), TimeUnit.NANOSECONDS);
            long deployed = chain.blocks();
            int all = Math.toIntExact((blocks + 1) * ValidationSpeed.BLOCK_TRANSACTIONS);
            ProcessLoad load = peer.load();
            output.during(() -> "endorsing " + all + " transactions", () -> chain.endorse(all, CLIENTS));
            Map<String, Object> figures = new LinkedHashMap<>();
            figures.put("endorsing", ValidationSpeed.figures(load, all));
            try (RunningOrderer orderer = chain.order()) {
                figures.putAll(ValidationSpeed.of(peer, deployed + 1, chain.blocks()));
            }
            return figures;
        }
    }
}
