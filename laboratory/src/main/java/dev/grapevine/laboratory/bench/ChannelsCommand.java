package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.laboratory.bench.rig.RunningOrderer;
import dev.grapevine.laboratory.bench.rig.Usage;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what many busy channels cost one peer: memory, file handles, disk, and the time of a restart. */
@Command(
        name = "channels",
        description = {
            "Measure a peer process with many channels: while they are empty, while they all receive"
                    + " blocks from a local orderer, and at a restart.",
            "It needs Linux."
        },
        mixinStandardHelpOptions = true)
public final class ChannelsCommand implements Callable<Integer> {
    /** A block of 2 MB. */
    private static final int BLOCK_TRANSACTIONS = 20;

    private static final int VALUE_BYTES = 100_000;
    /** A Grapevine peer keeps 64 MiB of one endorser for blocks to come. */
    private static final int MAX_PRIVATE_MEBIBYTES = 60;
    /** Few proposals at once, since a peer limits the memory of one chaincode's transactions. */
    private static final int CLIENTS = 4;

    @Mixin
    private Output output;

    @Option(
            names = "--channels",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of channels (${DEFAULT-VALUE}).")
    private int count;

    @Option(
            names = "--blocks",
            paramLabel = "N",
            defaultValue = "14",
            description = "Blocks of 2 MB in each channel (${DEFAULT-VALUE}). The disk needs space for four copies.")
    private int blocks;

    @Option(
            names = "--private",
            paramLabel = "MIB",
            description = "Instead of those blocks, endorse and commit one transaction per channel that writes"
                    + " this many MiB of private data. A Go peer needs Fabric's ccaas builder for this.")
    private int privateMebibytes;

    @Option(
            names = "--outage",
            paramLabel = "DURATION",
            description =
                    "Instead of those blocks, restart the peer with empty channels and without its warm-up, stop the"
                            + " orderer for this long, and then commit one small block in each channel.")
    private Duration outage = Duration.ZERO;

    @Mixin
    private MeasuredProgram program;

    @Override
    public Integer call() throws IOException {
        Usage.require(count >= 1 && blocks >= 1, "--channels and --blocks must be at least 1");
        Usage.requireRange("--private", privateMebibytes, 0, MAX_PRIVATE_MEBIBYTES);
        boolean byPeer = privateMebibytes > 0;
        boolean idle = !outage.isZero();
        Usage.require(
                !outage.isNegative() && !(idle && byPeer),
                "--outage must not be negative, and cannot be combined with --private");
        try (WorkFolder folder = program.folder(byPeer);
                WorkFolder data = WorkFolder.of(null)) {
            ValidChains chains = new ValidChains(folder.path());
            if (!chains.exist()) {
                ChainLoad load =
                        byPeer || idle ? ChainLoad.NONE : new ChainLoad(blocks, BLOCK_TRANSACTIONS, 1, VALUE_BYTES);
                int port = Ports.free();
                output.during(() -> "generating the chains", () -> chains.make(port, count, load));
            }
            Map<String, String> variables = idle ? IdleChannels.variables() : Map.of();
            try (Peer peer = program.start(chains, data.path(), variables)) {
                FigureText.print(
                        output,
                        idle ? new IdleChannels(chains, peer).measure(outage) : measure(chains, peer, data.path()));
            }
        }
        return 0;
    }

    private Map<String, Object> measure(ValidChains chains, Peer peer, Path data) throws IOException {
        List<ChannelId> channels = chains.channels();
        Map<String, Object> figures = new LinkedHashMap<>();
        channels.forEach(peer::join);
        figures.put("channels", channels.size());
        figures.put("empty_handles", peer.load().handles());
        figures.put("empty_kib_each", Linux.bytesOnDisk(data) / 1024 / channels.size());
        if (privateMebibytes == 0) {
            figures.putAll(fill(peer, channels, new RunningOrderer(chains, chains.ordererData())));
            return figures;
        }
        try (EndorsedChains endorsed =
                new EndorsedChains(chains, peer, new LoadChaincode.Writes(0, 0, privateMebibytes << 20))) {
            endorsed.deploy();
            output.during(() -> "endorsing", () -> endorsed.endorse(1, CLIENTS));
            figures.putAll(fill(peer, channels, endorsed.order()));
        }
        return figures;
    }

    /** Has the peer read all blocks and start again; then stops the ordering node. */
    private static Map<String, Object> fill(Peer peer, List<ChannelId> channels, RunningOrderer orderer) {
        Map<String, Object> figures = new LinkedHashMap<>();
        try (orderer) {
            long all = channels.stream().mapToLong(orderer::height).sum();
            ProcessLoad busy = peer.load();
            figures.put("peak_handles", awaitBlocks(peer, all));
            figures.put("peak_mib", busy.peakMebibytes());
            figures.put("busy_s", busy.seconds());
            Results.requireValid(peer, orderer.height(ValidChains.FIRST) - 1);
            peer.restart();
            ProcessLoad restarted = peer.load();
            awaitBlocks(peer, all);
            figures.put("restart_s", restarted.seconds());
        }
        return figures;
    }

    /** Waits until the peer has that many blocks in all channels together; returns the most file handles that it had meanwhile. */
    private static long awaitBlocks(Peer peer, long all) {
        ProcessLoad load = peer.load();
        long handles = 0;
        do {
            Await.looks(10);
            handles = Math.max(handles, load.handles());
        } while (peer.blocks() < all);
        return handles;
    }
}
