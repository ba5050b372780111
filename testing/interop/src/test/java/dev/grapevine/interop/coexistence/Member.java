package dev.grapevine.interop.coexistence;

import dev.grapevine.gossipservice.FileLedger;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.GrapevineNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** Configures and starts the member under test, as an operator of its kind would. */
final class Member {
    private static final String OPERATIONS = "CORE_OPERATIONS_LISTENADDRESS";

    private final Plan plan;
    private final Product product;
    private final FabricNetwork network;
    private final GrapevineNode node;
    private final Path identity;
    private final Map<String, String> variables = new HashMap<>();
    private final List<String> command = new ArrayList<>();

    Member(Plan plan, Product product, FabricNetwork network) {
        this.plan = plan;
        this.product = product;
        this.network = network;
        this.node = network.grapevine();
        this.identity = node.organisation().peer("peer2");
    }

    /** Whether it validates, endorses and stores private data. */
    boolean isWholePeer() {
        return plan.member() != MemberKind.LIBRARY;
    }

    /** Starts it for the first time, and joins it to the channel. */
    void join() throws IOException {
        variables.put(
                "JDK_JAVA_OPTIONS",
                "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=3 -Xmx256m -Djava.io.tmpdir=" + network.folder());
        // The log goes through a pipe, so that it continues while the process cannot write to files.
        command.addAll(inOwnGroup("bash", "-c", "exec \"$@\" > >(cat) 2>&1", "member"));
        command.addAll(
                switch (plan.member()) {
                    case NODE_INIT -> configureByNodeInit();
                    case CHART -> configureAsChart();
                    case IMAGE -> configureAsImage();
                    case LIBRARY -> configureLibrary();
                    case GO -> configureGoPeer();
                });
        variables.put("CORE_PEER_WARMUP_ENABLED", "false");
        variables.put("CORE_LEDGER_FABRICRELEASE", GoRelease.given().toString());
        if (plan.isLabelled()) {
            variables.put("CORE_PEER_GOSSIP_ZONE", "east");
        }
        if (plan.pushes() && plan.member() != MemberKind.GO) {
            // The image's file switches block gossip off, which overrides the earlier key.
            boolean byEarlierKey = plan.earlierFile() && plan.member() != MemberKind.IMAGE;
            variables.put(
                    "CORE_PEER_DELIVERYCLIENT_" + (byEarlierKey ? "DETECTSTATICFOLLOWERS" : "BLOCKGOSSIPENABLED"),
                    "true");
        }
        start();
        if (isWholePeer() && plan.member() != MemberKind.CHART) {
            administer("channel", "join", "-b", network.genesis().toString());
        }
    }

    private List<String> configureByNodeInit() throws IOException {
        Path directory = network.folder().resolve("peer2");
        Command.succeed(
                network.folder(),
                variables,
                List.of(
                        product.grapevine(),
                        "node",
                        "init",
                        directory.toString(),
                        "--from=" + identity,
                        "--network=" + network.peer0().address(),
                        "--address=" + node.address()));
        if (plan.earlierFile()) {
            // Earlier releases wrote no such section.
            Path file = directory.resolve("core.yaml");
            Files.writeString(file, Files.readString(file).replaceFirst("  deliveryclient:\\n(    .*\\n)*", ""));
        }
        variables.put(OPERATIONS, node.placement().get(OPERATIONS));
        return List.of(product.grapevine(), "node", "start", "--config=" + directory.resolve("core.yaml"));
    }

    private List<String> configureAsChart() throws IOException {
        variables.putAll(product.chartVariables());
        variables.putAll(node.placement());
        variables.put(
                "CORE_PEER_TLS_CLIENTCERT_FILE",
                identity.resolve("tls/server.crt").toString());
        variables.put(
                "CORE_PEER_TLS_CLIENTKEY_FILE",
                identity.resolve("tls/server.key").toString());
        variables.put("CORE_PEER_SETUP_CHANNELS", network.genesis().toString());
        variables.put(
                "CORE_PEER_SETUP_CHAINCODES",
                Files.createDirectory(network.folder().resolve("packages")).toString());
        return List.of(product.grapevine(), "node", "start", "--config=" + product.chartConfiguration());
    }

    private List<String> configureAsImage() {
        variables.putAll(node.placement());
        variables.put("FABRIC_CFG_PATH", product.imageConfiguration().toString());
        return List.of(product.peer(), "node", "start");
    }

    private List<String> configureLibrary() throws IOException {
        variables.put("GRAPEVINE_LOG_LEVEL", "info");
        variables.putAll(node.placement());
        return Stream.concat(
                        product.application(LibraryMember.class).stream(),
                        Stream.of(identity, network.genesis(), node.data()).map(Path::toString))
                .toList();
    }

    private List<String> configureGoPeer() {
        variables.putAll(node.placement());
        variables.putAll(plan.goSettings(Seat.MEMBER));
        variables.put("FABRIC_CFG_PATH", network.folder().resolve("config").toString());
        return GrapevineNode.goProgram();
    }

    void start() {
        node.startProgram(command, variables);
    }

    /** Installs the package that the Go peers have. */
    void installChaincode() {
        if (isWholePeer()) {
            administer(
                    "lifecycle",
                    "chaincode",
                    "install",
                    network.folder().resolve("chaincode/sample.tar.gz").toString());
        }
    }

    private void administer(String... arguments) {
        Command.Result result = network.peerCommand(node, arguments);
        if (result.exit() != 0) {
            throw new IllegalStateException("the member refuses " + List.of(arguments) + ": " + result.errors());
        }
    }

    /** Sets the size, in bytes or {@code unlimited}, beyond which its writes to any file fail. */
    void limitFileSize(String limit) {
        Command.succeed(
                network.folder(), Map.of(), inOwnGroup("prlimit", "--pid=" + node.pid(), "--fsize=" + limit + ":"));
    }

    /** The group identifies the member's packets. A process that sets the member's limits must have that group too. */
    private static List<String> inOwnGroup(String... words) {
        return Stream.concat(Stream.of("setpriv", "--regid=" + Routes.MEMBER, "--clear-groups"), Stream.of(words))
                .toList();
    }

    /** Reads the library's ledger, after its process has exited. */
    List<Block> storedChain() throws IOException {
        List<Block> chain = new ArrayList<>();
        try (FileLedger ledger = FileLedger.open(node.data())) {
            while (chain.size() < ledger.height()) {
                chain.add(Block.parseFrom(ledger.read(chain.size())));
            }
        }
        return chain;
    }
}
