package dev.grapevine.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.grapevine.proto.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A StatsD server on TCP that stores the last line of each name, and compares a Grapevine peer's lines with a Go peer's. */
public final class StatsdServer implements AutoCloseable {
    /** The series that any peer reports after it has endorsed and committed a write of the chaincode {@code shop} in the channel {@code lab}. */
    private static final Pattern OF_A_TRANSACTION = Pattern.compile(
            "p0\\.(ledger\\.\\w+\\.lab|ledger\\.transaction_count.*shop.*"
                    + "|endorser\\.\\w+|endorser.*shop\\.true|chaincode\\.shim.*PUT_STATE.*shop.*|grpc\\.server.*gateway_Gateway\\.Endorse(\\.OK)?"
                    + "|gossip\\.(comm\\.messages_\\w+|state\\.\\w+\\.lab|membership\\.\\w+\\.lab|payload_buffer\\.\\w+\\.lab))");

    private static final Pattern PACKAGE_HASH = Pattern.compile("_\\p{XDigit}{64}");

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Map<String, String> lines = new ConcurrentSkipListMap<>();

    public StatsdServer() throws IOException {
        inBackground(() -> {
            while (true) {
                Socket client = socket.accept();
                inBackground(() -> read(client));
            }
        });
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // The server has been closed, or the peer has exited.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void read(Socket client) throws IOException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.put(name(line), line);
            }
        }
    }

    public StatsdSettings settings() {
        return new StatsdSettings(true, new Endpoint("127.0.0.1", socket.getLocalPort()), Duration.ofMillis(200), "p0");
    }

    public Map<String, String> variables() {
        return Map.of(
                "CORE_METRICS_PROVIDER", "statsd",
                "CORE_METRICS_STATSD_NETWORK", "tcp",
                "CORE_METRICS_STATSD_ADDRESS", settings().address().toString(),
                "CORE_METRICS_STATSD_WRITEINTERVAL", "1s",
                "CORE_METRICS_STATSD_PREFIX", "p0");
    }

    public List<String> lines() {
        return List.copyOf(lines.values());
    }

    /** A commit alone is not enough, because it may be that of another peer's transaction. */
    public boolean hasReportedATransaction() {
        return Stream.of(".*transaction_count.*shop.*", ".*request_duration.*Endorse.OK")
                .allMatch(series -> lines.keySet().stream().anyMatch(name -> name.matches(series)));
    }

    /** Returns the Go peer's lines about a transaction that the Grapevine peer lacks, or sends with another kind. */
    public static List<String> differences(List<String> ofGo, List<String> ofGrapevine) {
        List<String> expected = ofGo.stream()
                .filter(line -> OF_A_TRANSACTION.matcher(name(line)).matches())
                .toList();
        if (expected.size() < 15) {
            throw new AssertionError("the Go peer has reported no transaction: " + expected);
        }
        List<String> missing = new ArrayList<>(expected);
        missing.removeIf(theirs -> ofGrapevine.stream().anyMatch(ours -> isAlike(theirs, ours)));
        return missing;
    }

    private static boolean isAlike(String theirs, String ours) {
        String kind = ours.substring(ours.indexOf('|'));
        return name(ours).equals(name(theirs)) && theirs.endsWith(kind);
    }

    private static String name(String line) {
        return PACKAGE_HASH.matcher(line.substring(0, line.indexOf(':'))).replaceAll("");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
