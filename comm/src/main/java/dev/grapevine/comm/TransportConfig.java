package dev.grapevine.comm;

import dev.grapevine.proto.Check;
import java.time.Duration;

/**
 * Settings of connections, with Fabric's keys and defaults.
 *
 * @param maxMessageBytes of one frame in either direction ({@code peer.maxRecvMsgSize}, {@code peer.maxSendMsgSize}; 100 MiB)
 * @param clientKeepAlive idle time after which we ping a peer that we dialled ({@code peer.keepalive.client.interval},
 *     60 s; a peer disconnects clients that ping more often than its {@code minInterval})
 * @param clientKeepAliveTimeout for the answer ({@code peer.keepalive.client.timeout}, 20 s)
 * @param serverKeepAlive the same towards peers that dialled us ({@code peer.keepalive.interval}, 7200 s)
 * @param serverKeepAliveTimeout for the answer ({@code peer.keepalive.timeout}, 20 s)
 * @param permittedKeepAlive the fastest keepalive we tolerate ({@code peer.keepalive.minInterval}, 60 s)
 * @param connectionTimeout for an inbound connection to finish its TLS handshake ({@code peer.connectiontimeout}, 5 s)
 * @param incompleteRequestBytes the total size of requests that are still arriving, whose senders are not known yet
 *     ({@code peer.limits.incompleteRequestBytes}, 32 MiB); it also limits the size of one request, unless that installs a chaincode package
 */
public record TransportConfig(
        int maxMessageBytes,
        Duration clientKeepAlive,
        Duration clientKeepAliveTimeout,
        Duration serverKeepAlive,
        Duration serverKeepAliveTimeout,
        Duration permittedKeepAlive,
        Duration connectionTimeout,
        int incompleteRequestBytes) {
    public static final int DEFAULT_INCOMPLETE_REQUEST_BYTES = 32 << 20;

    private static final int MIN_INCOMPLETE_REQUEST_BYTES = 4 << 20;
    private static final int SMALLEST_MESSAGE = 65_535;

    /** @throws IllegalArgumentException naming the key that is wrong */
    public TransportConfig {
        Check.atLeast("peer.maxRecvMsgSize", maxMessageBytes, SMALLEST_MESSAGE);
        Check.positive("peer.keepalive.client.interval", clientKeepAlive);
        Check.positive("peer.keepalive.client.timeout", clientKeepAliveTimeout);
        Check.positive("peer.keepalive.interval", serverKeepAlive);
        Check.positive("peer.keepalive.timeout", serverKeepAliveTimeout);
        Check.positive("peer.keepalive.minInterval", permittedKeepAlive);
        Check.positive("peer.connectiontimeout", connectionTimeout);
        Check.atLeast("peer.limits.incompleteRequestBytes", incompleteRequestBytes, MIN_INCOMPLETE_REQUEST_BYTES);
    }

    /** Uses the default limit for incomplete requests. */
    public TransportConfig(
            int maxMessageBytes,
            Duration clientKeepAlive,
            Duration clientKeepAliveTimeout,
            Duration serverKeepAlive,
            Duration serverKeepAliveTimeout,
            Duration permittedKeepAlive,
            Duration connectionTimeout) {
        this(
                maxMessageBytes,
                clientKeepAlive,
                clientKeepAliveTimeout,
                serverKeepAlive,
                serverKeepAliveTimeout,
                permittedKeepAlive,
                connectionTimeout,
                DEFAULT_INCOMPLETE_REQUEST_BYTES);
    }

    /** Fabric's defaults. */
    public static TransportConfig defaults() {
        return new TransportConfig(
                100 * 1024 * 1024,
                Duration.ofSeconds(60),
                Duration.ofSeconds(20),
                Duration.ofSeconds(7200),
                Duration.ofSeconds(20),
                Duration.ofSeconds(60),
                Duration.ofSeconds(5));
    }
}
