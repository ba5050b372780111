package dev.grapevine.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.Output;
import dev.grapevine.cli.WrongUsage;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeResources;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.simulation.bench.Ports;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
    @Mixin
    private Output output;

    @Option(
            names = "--transactions",
            paramLabel = "N",
            defaultValue = "200000",
            description = "How many transactions, rounded up to blocks of " + ValidChain.BLOCK_TRANSACTIONS
                    + " (${DEFAULT-VALUE}). Each takes 5 KB of the disk, twice.")
    private long transactions;

    @Option(
            names = "--writes",
            paramLabel = "N",
            defaultValue = "2",
            description = "Keys that each transaction writes, with values of 200 bytes (${DEFAULT-VALUE}).")
    private int writes;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where to keep the chain and its keys. If there is one, it is used as it is, to measure"
                    + " another peer with. Without, a temporary folder that is removed.")
    private @Nullable Path directory;

    @Option(
            names = "--peer",
            paramLabel = "PROGRAM",
            description =
                    "Measure this program, a Go peer for example: it is started with the arguments 'node start' and"
                            + " Fabric's variables, and finds its core.yaml in FABRIC_CFG_PATH. Without, this very"
                            + " command.")
    private @Nullable String program;

    @Override
    public Integer call() throws IOException {
        if (transactions < 1 || writes < 0) {
            throw new WrongUsage("--transactions must be at least 1, and --writes not negative");
        }
        try (WorkFolder folder = WorkFolder.of(directory);
                WorkFolder data = WorkFolder.of(null)) {
            ValidChain chain = new ValidChain(folder.path());
            if (!chain.exists()) {
                int port = Ports.free();
                output.during(() -> "making the chain", () -> chain.make(port, transactions, writes));
            }
            JsonNode figures = Json.of(measure(chain, data.path()));
            output.print(figures, BenchCommand.text(figures));
        }
        return 0;
    }

    private Map<String, Object> measure(ValidChain chain, Path data) throws IOException {
        NodeResources resources = NodeResources.create();
        DevelopmentOrderer orderer =
                DevelopmentOrderer.open(chain.ordererData(), chain.orderer(), SignatureProvider.fastest());
        long height = orderer.height(ValidChain.CHANNEL).orElseThrow();
        Path tls = chain.material().orderer().resolve("tls");
        OrdererServer.Tls credentials = new OrdererServer.Tls(
                TlsCredentials.ofFiles(tls.resolve("server.crt"), tls.resolve("server.key")), List.of());
        List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
        try (OrdererServer server =
                        OrdererServer.start(orderer, chain.endpoint().toListen(), Optional.of(credentials), resources);
                MeasuredPeer peer = new MeasuredPeer(chain, command(data), ports, data)) {
            output.remark("grapevine: measuring " + (height - 2) + " blocks from port " + server.port());
            peer.join();
            return ValidationSpeed.of(peer, height);
        } finally {
            resources.close();
        }
    }

    /** This command runs with the options that this process has. */
    private List<String> command(Path data) throws IOException {
        if (program != null) {
            return List.of(program, "node", "start");
        }
        Path config = Files.writeString(data.resolve("core.yaml"), "peer: {}\n");
        return NodeProcess.java(
                Grapevine.class,
                ManagementFactory.getRuntimeMXBean().getInputArguments(),
                List.of("node", "start", "--config", config.toString()));
    }
}
