package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.Input;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;

/**
 * What Hyperledger's samples expect of their test network, without any Go peer: channel {@value #CHANNEL}, a node of ours for each
 * organisation at ports 7051 and 9051, and keys below {@code test-network}. The samples run from copies, so their folder stays as it is.
 */
final class SamplesNetwork implements AutoCloseable {
    static final String CHANNEL = "mychannel";

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final List<Integer> PORTS = List.of(7051, 9051);

    final FabricNetwork network = FabricNetwork.prepare("samples", Map.of());
    final List<GrapevineNode> nodes = new ArrayList<>();

    private final Path copies = network.folder().resolve("fabric-samples");

    /** @param stateDatabase {@code goleveldb} or {@code CouchDB} */
    void start(String stateDatabase) throws IOException {
        network.generateKeys(
                config -> config.replaceAll("(?s)(Domain: (org\\d)\\.lab.*?SANS: \\[)", "$1peer0.$2.example.com, "));
        network.up();
        network.goPeers().forEach(GoPeer::wipe);
        Path profiles = network.folder().resolve("config/configtx.yaml");
        Files.writeString(
                profiles,
                Files.readString(profiles)
                        .replace("Port: 17151", "Port: " + PORTS.get(0))
                        .replace("Port: 17251", "Port: " + PORTS.get(1)));
        Path genesis = network.addChannel(CHANNEL);
        for (GoPeer replaced : List.of(network.peer0(), network.peer0OfOrg2())) {
            GrapevineNode node = network.nodeInPlaceOf(replaced, PORTS.get(nodes.size()));
            nodes.add(node);
            node.start(Map.of(
                    "CORE_LEDGER_STATE_STATEDATABASE",
                    stateDatabase,
                    "CORE_PEER_GOSSIP_BOOTSTRAP",
                    node.address(),
                    "CORE_PEER_GOSSIP_USELEADERELECTION",
                    "false",
                    "CORE_PEER_GOSSIP_ORGLEADER",
                    "true"));
            try (Connection connection = node.organisation().connect(node.address(), node.organisation())) {
                new PeerClient(connection).join(Input.read(genesis));
            }
            copyKeys(node.organisation());
        }
        Await.until(
                SOON,
                "the organisations see each other",
                () -> nodes.stream().allMatch(node -> sees(node).getPeersByOrgCount() == 2));
    }

    private static PeerMembershipResult sees(LabPeer node) {
        try (Connection connection = node.organisation().connect(node.address(), node.organisation())) {
            return new DiscoveryClient(connection).peers(CHANNEL);
        }
    }

    private void copyKeys(Organisation organisation) throws IOException {
        String domain = organisation.domain().replace(".lab", ".example.com");
        Path to = copies.resolve("test-network/organizations/peerOrganizations").resolve(domain);
        Path user = to.resolve("users/User1@" + domain + "/msp");
        copy(organisation.user("User1").resolve("msp"), user);
        Files.move(
                user.resolve("signcerts/User1@" + organisation.domain() + "-cert.pem"),
                user.resolve("signcerts/cert.pem"));
        copy(organisation.peer("peer0").resolve("tls"), to.resolve("peers/peer0." + domain + "/tls"));
    }

    /**
     * Writes Org1's connection profile and a wallet for an application on the older SDK. With both identities in its wallet, the application does
     * not call the Fabric CA.
     */
    void writeProfileAndWallet(String folder) throws IOException {
        Organisation organisation = nodes.get(0).organisation();
        String tlsCa = Files.readString(organisation.tlsAuthority()).replace("\n", "\\n");
        Files.writeString(
                copies.resolve("test-network/organizations/peerOrganizations/org1.example.com/connection-org1.json"),
                Files.readString(ShimProcesses.samples()
                                .orElseThrow()
                                .resolve("test-network/organizations/ccp-template.json"))
                        .replace("${ORG}", "1")
                        .replace("${P0PORT}", PORTS.get(0).toString())
                        .replace("${CAPORT}", "7054")
                        .replace("${PEERPEM}", tlsCa)
                        .replace("${CAPEM}", tlsCa));
        Path wallet = Files.createDirectories(sample(folder).resolve("wallet"));
        for (Map.Entry<String, String> user :
                Map.of("admin", "Admin", "appUser", "User1").entrySet()) {
            Path msp = organisation.user(user.getValue()).resolve("msp");
            ObjectNode identity = new ObjectMapper().createObjectNode();
            identity.put("type", "X.509")
                    .put("version", 1)
                    .put("mspId", organisation.mspId().name());
            identity.putObject("credentials")
                    .put("certificate", onlyFile(msp.resolve("signcerts")))
                    .put("privateKey", onlyFile(msp.resolve("keystore")));
            Files.writeString(wallet.resolve(user.getKey() + ".id"), identity.toString());
        }
    }

    private static String onlyFile(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return Files.readString(files.findFirst().orElseThrow());
        }
    }

    /** The copy of a folder of the samples. Its npm packages are a link; a module that has none installed gets those of the basic chaincode. */
    Path sample(String folder) throws IOException {
        Path original = ShimProcesses.samples().orElseThrow().resolve(folder);
        Path copy = copies.resolve(folder);
        if (!Files.exists(copy)) {
            copy(original, copy);
            Path modules = original.resolve("node_modules");
            Files.createSymbolicLink(
                    copy.resolve("node_modules"), Files.exists(modules) ? modules : ShimProcesses.nodeModules());
        }
        return copy;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry :
                    entries.filter(each -> !each.endsWith("node_modules")).toList()) {
                if (Files.isDirectory(entry)) {
                    copy(entry, to.resolve(entry.getFileName()));
                } else {
                    Files.copy(entry, to.resolve(entry.getFileName()));
                }
            }
        }
    }

    /** Compiles a sample in Java; gives the folder of its classes. */
    Path compile(String folder, String classPath) throws IOException {
        Path classes = Files.createDirectories(sample(folder).resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                "-nowarn",
                "-parameters",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-d",
                classes.toString(),
                "-cp",
                classPath));
        try (Stream<Path> files = Files.walk(sample(folder).resolve("src/main/java"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)))
                .as("compiling " + folder)
                .isZero();
        return classes;
    }

    /** Waits until both nodes have all blocks, and have heard that the other one runs a chaincode. */
    void settle(String chaincode) {
        Await.until(
                SOON,
                "both organisations can endorse " + chaincode,
                () -> nodes.stream().allMatch(node -> {
                    String found = network.discoverAs(
                                    "Admin", node, "endorsers", "--channel=" + CHANNEL, "--chaincode=" + chaincode)
                            .output();
                    return nodes.stream().allMatch(endorser -> found.contains(endorser.address()));
                }));
    }

    /** Waits until both nodes have the same blocks. */
    void settle() {
        Await.until(
                SOON,
                "equal heights",
                () -> nodes.stream()
                                .map(node ->
                                        node.ask(client -> client.info(CHANNEL).getHeight()))
                                .distinct()
                                .count()
                        == 1);
    }

    /** Runs an application of the samples in its folder; gives what it prints. */
    String run(String folder, Map<String, String> variables, String... command) throws IOException {
        String said = Command.succeed(sample(folder), variables, List.of(command));
        settle();
        return said;
    }

    @Override
    public void close() {
        network.close();
    }
}
