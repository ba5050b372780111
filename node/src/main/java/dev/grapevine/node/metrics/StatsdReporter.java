package dev.grapevine.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Pool;
import dev.grapevine.comm.grpc.host.Sockets;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends metrics to a StatsD server at intervals, on threads of its own. Each interval resolves the address and connects anew, so the server may
 * move or restart. The metrics of an interval that cannot be sent are dropped.
 */
public final class StatsdReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatsdReporter.class);
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);

    private final StatsdSettings settings;
    private final PrometheusMeters meters;
    private final Duration timeout;
    /** One thread sends, and the other closes a socket on which the first is blocked. */
    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(2, Pool.named("statsd"));

    private boolean failing;

    StatsdReporter(StatsdSettings settings, PrometheusMeters meters, Duration timeout) {
        this.settings = settings;
        this.meters = meters;
        this.timeout = timeout;
        threads.setRemoveOnCancelPolicy(true);
        meters.keepObservations();
    }

    /** Starts reporting. The meters can have only one reporter. */
    public static StatsdReporter start(StatsdSettings settings, PrometheusMeters meters) {
        StatsdReporter reporter = new StatsdReporter(settings, meters, SEND_TIMEOUT);
        long interval = settings.writeInterval().toNanos();
        Future<?> unused =
                reporter.threads.scheduleWithFixedDelay(reporter::report, interval, interval, TimeUnit.NANOSECONDS);
        return reporter;
    }

    /** Sends one interval, and returns whether that succeeded. */
    boolean report() {
        try {
            send(meters.drain(settings.prefix()));
            if (failing) {
                LOG.info("Sending metrics to StatsD again: address={}", settings.address());
            }
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing && !threads.isShutdown()) {
                LOG.warn(
                        "Cannot send metrics to StatsD; they are dropped until it is reachable: address={} reason={}",
                        settings.address(),
                        Printable.reason(e));
            }
            failing = true;
        }
        return !failing;
    }

    private void send(List<String> lines) throws IOException {
        String host = settings.address().host();
        Endpoint server = new Endpoint(
                host.isEmpty() ? "localhost" : host, settings.address().port());
        if (settings.tcp()) {
            sendStream(server, lines);
        } else {
            sendDatagrams(server, lines);
        }
    }

    private static void sendDatagrams(Endpoint server, List<String> lines) throws IOException {
        try (DatagramSocket socket = Sockets.udp(server)) {
            SocketAddress routed = socket.getRemoteSocketAddress();
            // A connected socket would drop the remaining lines after one ICMP error.
            socket.disconnect();
            for (String line : lines) {
                byte[] bytes = line.getBytes(UTF_8);
                socket.send(new DatagramPacket(bytes, bytes.length, routed));
            }
        }
    }

    private void sendStream(Endpoint server, List<String> lines) throws IOException {
        try (Socket socket = Sockets.tcp(server, (int) timeout.toMillis()).socket()) {
            Future<?> deadline = threads.schedule(
                    () -> {
                        socket.close();
                        return null;
                    },
                    timeout.toNanos(),
                    TimeUnit.NANOSECONDS);
            try {
                socket.getOutputStream().write(String.join("", lines).getBytes(UTF_8));
            } finally {
                deadline.cancel(false);
            }
        }
    }

    /** Stops reporting. A transfer in flight ends by its timeouts at the latest. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
