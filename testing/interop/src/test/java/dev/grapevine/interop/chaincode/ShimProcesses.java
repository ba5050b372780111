package dev.grapevine.interop.chaincode;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.demo.DemoContract;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.node.Await;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Contracts on the official shims, each in a process of its own. Closing this ends them all. */
final class ShimProcesses implements AutoCloseable {
    /** Why scenarios are skipped that need the samples. */
    static final String MISSING =
            "needs Hyperledger's fabric-samples, with their npm dependencies installed: give -Dfabric.samples=DIR";

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path logs;
    private final List<NodeProcess> started = new ArrayList<>();

    ShimProcesses(FabricNetwork network) {
        this.logs = network.folder().resolve("logs");
    }

    /** The public samples; empty if they are not given. */
    static Optional<Path> samples() {
        return Optional.ofNullable(System.getProperty("fabric.samples"))
                .filter(value -> !value.isEmpty())
                .map(value -> Path.of(value).toAbsolutePath());
    }

    /** The packages of a sample, among them the shim for Node.js. */
    static Path nodeModules() {
        return samples().orElseThrow().resolve("asset-transfer-basic/chaincode-javascript/node_modules");
    }

    /** The shim for Java with its libraries, as the example's build has gathered them. */
    static List<Path> javaShim() throws IOException {
        try (Stream<Path> jars = Files.list(DemoContract.jar().resolveSibling("lib"))) {
            return jars.sorted().toList();
        }
    }

    /** The jar or folder that a class of these tests comes from. */
    static Path source(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static String classPath(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** The package id at the end of what {@code chaincode deploy} prints. */
    static String packageId(String deployed) {
        return deployed.substring(deployed.lastIndexOf(' ') + 1);
    }

    /** Serves the contracts that the shim finds in a class path. */
    NodeProcess java(List<Path> contract, int port, String packageId, Map<String, String> variables)
            throws IOException {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(Map.of("CHAINCODE_SERVER_ADDRESS", "127.0.0.1:" + port, "CORE_CHAINCODE_ID_NAME", packageId));
        String classPath =
                classPath(Stream.concat(contract.stream(), javaShim().stream()).toList());
        return start(
                List.of(
                        ChildJvm.java(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-cp",
                        classPath,
                        "org.hyperledger.fabric.contract.ContractRouter"),
                all,
                port);
    }

    /** Serves the contracts of a module for Node.js. */
    NodeProcess node(Path module, int port, String packageId, Map<String, String> variables, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "node",
                module.resolve("node_modules/.bin/fabric-chaincode-node").toString(),
                "server",
                "--module-path=" + module,
                "--chaincode-address=127.0.0.1:" + port,
                "--chaincode-id=" + packageId));
        command.addAll(List.of(options));
        return start(command, variables, port);
    }

    /** Whether the Java shim at a port says that it has lost a transaction, as it may when one id reaches it twice in quick succession. */
    boolean hasLost(int port, String transactionId) throws IOException {
        try (Stream<String> lines = Files.lines(log(port), StandardCharsets.ISO_8859_1)) {
            return lines.anyMatch(line -> line.contains("Task map missing entry") && line.contains(transactionId));
        }
    }

    private Path log(int port) {
        return logs.resolve("chaincode-" + port + ".log");
    }

    private NodeProcess start(List<String> command, Map<String, String> variables, int port) {
        NodeProcess process = new NodeProcess("chaincode at " + port, command, variables, log(port));
        started.add(process);
        process.start();
        Await.until(PATIENCE, process.name() + " listens", () -> listens(process, port));
        return process;
    }

    private static boolean listens(NodeProcess process, int port) {
        if (!process.isAlive()) {
            throw new AssertionError(process.name() + " has ended:\n" + process.lastWords());
        }
        try (Socket unused = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        started.forEach(NodeProcess::kill);
    }
}
