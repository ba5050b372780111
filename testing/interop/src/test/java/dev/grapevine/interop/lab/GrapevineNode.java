package dev.grapevine.interop.lab;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Our node as a process of its own, started with the very {@code core.yaml} of the Go peers and the variables that one
 * of them would be given.
 */
public final class GrapevineNode extends LabPeer {
    /** Whether a Go peer is in our node's place: what Fabric itself does in a scenario. */
    public static final boolean GO_INSTEAD = Boolean.getBoolean("interop.go");

    /** The {@code grapevine} command of a package, to be tried in place of the classes of the tests; empty if not given. */
    private static final String PROGRAM = System.getProperty("interop.program", "");

    private static final int FIRST_PORT = 17151;
    private static final int SECOND_PORT = 17161;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Path network;
    private final Map<String, String> common;
    private @Nullable Process process;

    /** @param common variables for all peers of the network */
    GrapevineNode(Path network, String name, Organisation organisation, int port, Map<String, String> common) {
        super(name, organisation, port, new NodeLog(logFile(network, name)));
        this.network = network;
        this.common = common;
    }

    /** Adds the variable that keeps a follower from standing in for a Go leader, so that its blocks must come from other peers. */
    public static Map<String, String> withoutFallback(Map<String, String> environment) {
        Map<String, String> all = new LinkedHashMap<>(environment);
        all.put("CORE_PEER_GOSSIP_STATE_ORDERERFALLBACK", "false");
        return all;
    }

    private static Path logFile(Path network, String name) {
        return network.resolve("logs/" + name + ".log");
    }

    @Override
    void launch() {
        if (GO_INSTEAD) {
            startGoPeer();
            return;
        }
        launch(program("node", "start"), environment());
    }

    /** Returns the words that run a {@code grapevine} command. */
    public static List<String> program(String... arguments) {
        return PROGRAM.isEmpty()
                ? ChildJvm.of(Grapevine.class).logging().options("-Xmx256m").command(arguments)
                : Stream.concat(Stream.of(PROGRAM), Stream.of(arguments)).toList();
    }

    /** Runs a {@code grapevine} command in the node's environment, which must succeed, and returns its output. */
    public String command(String... arguments) {
        return Command.succeed(network, environment(), program(arguments));
    }

    /** As {@link #command}, for a command that may fail. */
    public Command.Result attempt(String... arguments) {
        return Command.run(network, environment(), program(arguments));
    }

    /** Starts Fabric's own peer in its place. */
    public void startGoPeer() {
        startProgram(goProgram(), environment());
    }

    /** Returns the words that start Fabric's own peer. */
    public static List<String> goProgram() {
        return List.of(FabricPrograms.required().binary("peer").toString(), "node", "start");
    }

    /** Starts any program that serves this node's ports, with none of the lab's variables but the given ones. */
    public void startProgram(List<String> program, Map<String, String> variables) {
        launch(program, variables);
        // A Go peer opens its operations endpoint first.
        Await.until(
                PATIENCE,
                "the peer listens; see " + logFile(network, name()),
                () -> isUp() && listensAt(listeningPort()));
    }

    private static boolean listensAt(int port) {
        try (Socket unused = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void launch(List<String> program, Map<String, String> variables) {
        // Linux may share the CPU between sessions first. Each Go peer has a session of its own, so fair timings need
        // one here too.
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of("setsid"), program.stream()).toList())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        logFile(network, name()).toFile()));
        builder.environment().putAll(variables);
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the node", e);
        }
        Await.until(PATIENCE, "the node is up; see " + logFile(network, name()), this::isUp);
    }

    /** Returns the variables for its identity, addresses, directories and Fabric's release, which say nothing about how blocks travel. */
    public Map<String, String> placement() {
        Path own = organisation().peer(name().substring(0, name().indexOf('.')));
        Path data = data();
        Map<String, String> all = new LinkedHashMap<>();
        all.put("CORE_PEER_ID", name());
        all.put("CORE_LEDGER_FABRICRELEASE", GoRelease.given().toString());
        all.put("CORE_PEER_NETWORKID", "lab");
        all.put("CORE_PEER_LOCALMSPID", organisation().mspId().name());
        all.put("CORE_PEER_MSPCONFIGPATH", own.resolve("msp").toString());
        all.put("CORE_PEER_LISTENADDRESS", "127.0.0.1:" + port());
        all.put("CORE_PEER_ADDRESS", "localhost:" + port());
        all.put("CORE_PEER_CHAINCODELISTENADDRESS", "127.0.0.1:" + (port() + 1));
        all.put("CORE_PEER_CHAINCODEADDRESS", "localhost:" + (port() + 1));
        all.put("CORE_OPERATIONS_LISTENADDRESS", "127.0.0.1:" + (port() + 2));
        all.put("CORE_METRICS_PROVIDER", "prometheus");
        all.put("CORE_PEER_FILESYSTEMPATH", data.toString());
        all.put("CORE_LEDGER_SNAPSHOTS_ROOTDIR", data.resolve("snapshots").toString());
        all.put("CORE_PEER_TLS_ENABLED", "true");
        all.put("CORE_PEER_TLS_CERT_FILE", own.resolve("tls/server.crt").toString());
        all.put("CORE_PEER_TLS_KEY_FILE", own.resolve("tls/server.key").toString());
        all.put("CORE_PEER_TLS_ROOTCERT_FILE", own.resolve("tls/ca.crt").toString());
        all.put("CORE_PEER_TLS_CLIENTAUTHREQUIRED", common.getOrDefault("LAB_PEER_MTLS", "false"));
        all.put(
                "CORE_PEER_TLS_CLIENTROOTCAS_FILES",
                organisation().tlsAuthority() + " "
                        + Organisation.ofPeers(network, 2).tlsAuthority());
        all.put("CORE_PEER_GOSSIP_BOOTSTRAP", "localhost:" + bootstrapPort());
        all.put("CORE_PEER_GOSSIP_ENDPOINT", "localhost:" + port());
        all.put("CORE_PEER_GOSSIP_EXTERNALENDPOINT", "localhost:" + port());
        return all;
    }

    private Map<String, String> environment() {
        Map<String, String> all = placement();
        all.put("FABRIC_CFG_PATH", network.resolve("config").toString());
        if (!LabScript.STOCK) {
            all.put("CORE_PEER_GOSSIP_USELEADERELECTION", "true");
            all.put("CORE_PEER_GOSSIP_ORGLEADER", "false");
            all.put("CORE_PEER_GOSSIP_STATE_ENABLED", "true");
            all.put("CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "true");
            all.put("CORE_PEER_DELIVERYCLIENT_POLICY", "simple");
            all.put("CORE_PEER_DELIVERYCLIENT_RECONNECTBACKOFFTHRESHOLD", "5s");
        }
        all.put("FABRIC_LOGGING_SPEC", "info");
        all.putAll(common);
        all.putAll(settings());
        return all;
    }

    /** Org2 has one peer only, which names itself. */
    private int bootstrapPort() {
        if (organisation().domain().startsWith("org2")) {
            return port();
        }
        return port() == FIRST_PORT ? SECOND_PORT : FIRST_PORT;
    }

    /** The folder with all that it has stored. */
    public Path data() {
        return network.resolve("data/" + name());
    }

    private int listeningPort() {
        String address = environment().getOrDefault("CORE_PEER_LISTENADDRESS", "");
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** Its operations endpoint is the last that it opens. */
    private boolean isUp() {
        if (process == null || !process.isAlive()) {
            throw new AssertionError("the node ended; see " + logFile(network, name()));
        }
        return hasOperationsTls()
                ? listensAt(port() + 2)
                : Operations.body(port() + 2, "/healthz").contains("\"OK\"");
    }

    private boolean hasOperationsTls() {
        return Boolean.parseBoolean(settings().get("CORE_OPERATIONS_TLS_ENABLED"));
    }

    /** The address of its status page. */
    public String pageUrl() {
        return (hasOperationsTls() ? "https" : "http") + "://localhost:" + (port() + 2) + "/";
    }

    @Override
    public String address() {
        return "localhost:" + listeningPort();
    }

    @Override
    public void stop() {
        if (process != null) {
            process.destroy();
            awaitEnd();
        }
    }

    @Override
    public void kill() {
        if (process != null) {
            process.destroyForcibly();
            awaitEnd();
        }
    }

    /** The last findings of {@code grapevine doctor}, as JSON. */
    public String doctor() {
        return Operations.body(port() + 2, "/doctor");
    }

    /** The network as its page shows it, as JSON. */
    public String page() {
        return Operations.body(port() + 2, "/network");
    }

    /** Stops it and removes its chain and all else it has stored. */
    public void wipe() {
        stop();
        Folders.delete(data());
    }

    @Override
    public long pid() {
        return process().pid();
    }

    /** Resident memory in MiB, as Linux counts it. */
    public double residentMebibytes() {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024.0)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException("the node has gone", e);
        }
    }

    private Process process() {
        if (process == null) {
            throw new IllegalStateException("the node was never started");
        }
        return process;
    }

    private void awaitEnd() {
        try {
            if (!process().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                process().destroyForcibly();
                throw new AssertionError("the node did not end within " + PATIENCE.toSeconds() + " s of SIGTERM");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
