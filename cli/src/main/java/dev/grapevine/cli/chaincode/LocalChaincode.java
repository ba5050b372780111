package dev.grapevine.cli.chaincode;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A chaincode process that {@code deploy} has started on this machine. It keeps running after {@code deploy} has succeeded. */
record LocalChaincode(Process process, Path log) {
    private static final int PROBE_MILLIS = 1_000;
    private static final int LAST_LINES = 20;

    /**
     * Starts a command with the variables that Fabric's shims and samples read.
     *
     * @param log gets the command's output; null for a new temporary file
     */
    static LocalChaincode start(
            List<String> command, String packageId, String mspId, ServiceConnection connection, @Nullable Path log) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Map<String, String> variables = builder.environment();
        variables.put("CORE_CHAINCODE_ID_NAME", packageId);
        variables.put("CHAINCODE_ID", packageId);
        variables.put("CHAINCODE_SERVER_ADDRESS", connection.address());
        // The Node.js shim reads its options --chaincode-id and --chaincode-address from these two.
        variables.put("CORE_CHAINCODE_ID", packageId);
        variables.put("CORE_CHAINCODE_ADDRESS", connection.address());
        variables.put("CORE_PEER_LOCALMSPID", mspId);
        // An administrator's shell sets this for the peer. The Java shim would apply it to its own server.
        variables.put(
                "CORE_PEER_TLS_ENABLED", String.valueOf(!connection.roots().isEmpty()));
        try {
            Path file = log == null ? Files.createTempFile("grapevine-chaincode-", ".log") : log;
            Process process = builder.redirectOutput(file.toFile()).start();
            process.getOutputStream().close();
            return new LocalChaincode(process, file);
        } catch (IOException e) {
            throw new CommandFailure("the chaincode's command cannot be started", e);
        }
    }

    /** Returns an address on this machine for a chaincode of a peer that runs here too. */
    static String freeAddress(String peer) {
        try {
            if (!InetAddress.getByName(endpoint(peer).host()).isLoopbackAddress()) {
                throw new WrongUsage("--address is needed, since the peer " + peer + " may run on another machine");
            }
            return new Endpoint(InetAddress.getLoopbackAddress().getHostAddress(), Ports.free()).toString();
        } catch (IOException e) {
            throw new CommandFailure("no free port was found for the chaincode", e);
        }
    }

    /** Whether any process accepts connections at an address. */
    static boolean isListening(String address) {
        Endpoint endpoint = endpoint(address);
        try {
            for (InetAddress host : InetAddress.getAllByName(endpoint.host())) {
                InetAddress local = host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host;
                if (accepts(new InetSocketAddress(local, endpoint.port()))) {
                    return true;
                }
            }
            return false;
        } catch (UnknownHostException e) {
            throw new CommandFailure(
                    "the host of " + address + " is unknown here, so no local command can listen there");
        }
    }

    private static boolean accepts(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, PROBE_MILLIS);
            // While nobody listens on an ephemeral port, TCP may connect a socket to itself.
            return socket.getLocalPort() != address.getPort();
        } catch (IOException nobodyListens) {
            return false;
        }
    }

    private static Endpoint endpoint(String address) {
        return Endpoint.parse(address)
                .accepted()
                .orElseThrow(
                        () -> new WrongUsage("a local command needs an address like host:port, not '" + address + "'"));
    }

    /** Throws if the process has exited, and shows the end of its output. */
    void demandAlive() {
        if (!process.isAlive()) {
            throw new CommandFailure("the chaincode's command exited with code " + process.exitValue()
                    + "; its output is in " + log + lastLines());
        }
    }

    private String lastLines() {
        try {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return lines.stream()
                    .skip(Math.max(0, lines.size() - LAST_LINES))
                    .map(line -> "\n  " + line)
                    .collect(Collectors.joining());
        } catch (IOException e) {
            return ", which cannot be read";
        }
    }

    /** Returns the process and those that it has started. A wrapper such as npx does not pass signals on. */
    List<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    void stop() {
        processes().forEach(ProcessHandle::destroy);
    }
}
