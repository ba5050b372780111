package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.client.Connection;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** A peer as a load balancer sees it. The balancer knows only what its last probe has found, and is never told of a fault. */
public final class Backend implements AutoCloseable {
    private static final int INTERVAL_MILLIS = 500;
    private static final int TIMEOUT_MILLIS = 1000;

    private final Connection connection;
    private final URI readiness;
    private final ScheduledExecutorService prober = Executors.newSingleThreadScheduledExecutor();
    private volatile boolean ready;

    /** The backend owns the connection. */
    Backend(Connection connection, URI readiness) {
        this.connection = connection;
        this.readiness = readiness;
        ScheduledFuture<?> unused = prober.scheduleWithFixedDelay(
                () -> {
                    ready = probe().isPresent() && isConnected();
                },
                0,
                INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Returns the body of the readiness endpoint if its status is 200. */
    public Optional<String> probe() {
        try {
            HttpURLConnection http = (HttpURLConnection) readiness.toURL().openConnection(Proxy.NO_PROXY);
            http.setConnectTimeout(TIMEOUT_MILLIS);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setRequestProperty("Connection", "close");
            try (InputStream body = http.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            } finally {
                http.disconnect();
            }
        } catch (IOException notReady) {
            return Optional.empty();
        }
    }

    /** A Go peer is healthy before it serves gRPC, and the client's own backoff must not count against any peer. */
    private boolean isConnected() {
        ManagedChannel channel = connection.channel();
        if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        return Await.within(
                Duration.ofMillis(INTERVAL_MILLIS),
                Duration.ofMillis(20),
                () -> channel.getState(true) == ConnectivityState.READY);
    }

    public boolean isReady() {
        return ready;
    }

    public Connection connection() {
        return connection;
    }

    @Override
    public void close() {
        prober.shutdown();
        connection.close();
    }
}
