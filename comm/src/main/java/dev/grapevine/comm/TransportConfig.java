package dev.grapevine.comm;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.ConnectionKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The message sizes, keepalives and timeouts of gRPC connections.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 */
@PublicApi
public record TransportConfig(@Internal SettingValues values) {
    /** The default of {@link #incompleteRequestBytes}. */
    public static final int DEFAULT_INCOMPLETE_REQUEST_BYTES = ConnectionKeys.INCOMPLETE_REQUEST_BYTES.defaultValue();

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public TransportConfig {
        values = values.checked(ConnectionKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public TransportConfig(
            int maxMessageBytes,
            Duration clientKeepAlive,
            Duration clientKeepAliveTimeout,
            Duration serverKeepAlive,
            Duration serverKeepAliveTimeout,
            Duration permittedKeepAlive,
            Duration connectionTimeout,
            int incompleteRequestBytes) {
        this(SettingValues.DEFAULTS
                .with(ConnectionKeys.MAX_RECV_MSG_SIZE, maxMessageBytes)
                .with(ConnectionKeys.KEEPALIVE_CLIENT_INTERVAL, clientKeepAlive)
                .with(ConnectionKeys.KEEPALIVE_CLIENT_TIMEOUT, clientKeepAliveTimeout)
                .with(ConnectionKeys.KEEPALIVE_INTERVAL, serverKeepAlive)
                .with(ConnectionKeys.KEEPALIVE_TIMEOUT, serverKeepAliveTimeout)
                .with(ConnectionKeys.KEEPALIVE_MIN_INTERVAL, permittedKeepAlive)
                .with(ConnectionKeys.CONNECTION_TIMEOUT, connectionTimeout)
                .with(ConnectionKeys.INCOMPLETE_REQUEST_BYTES, incompleteRequestBytes));
    }

    /** Uses the default limit for incomplete requests. */
    @Internal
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

    /** Returns the settings in which every key has its default. */
    public static TransportConfig defaults() {
        return new TransportConfig(SettingValues.DEFAULTS);
    }

    /** Returns {@code peer.maxRecvMsgSize}. */
    public int maxMessageBytes() {
        return values.get(ConnectionKeys.MAX_RECV_MSG_SIZE);
    }

    /** Returns {@code peer.keepalive.client.interval}. */
    public Duration clientKeepAlive() {
        return values.get(ConnectionKeys.KEEPALIVE_CLIENT_INTERVAL);
    }

    /** Returns {@code peer.keepalive.client.timeout}. */
    public Duration clientKeepAliveTimeout() {
        return values.get(ConnectionKeys.KEEPALIVE_CLIENT_TIMEOUT);
    }

    /** Returns {@code peer.keepalive.interval}. */
    public Duration serverKeepAlive() {
        return values.get(ConnectionKeys.KEEPALIVE_INTERVAL);
    }

    /** Returns {@code peer.keepalive.timeout}. */
    public Duration serverKeepAliveTimeout() {
        return values.get(ConnectionKeys.KEEPALIVE_TIMEOUT);
    }

    /** Returns {@code peer.keepalive.minInterval}. */
    public Duration permittedKeepAlive() {
        return values.get(ConnectionKeys.KEEPALIVE_MIN_INTERVAL);
    }

    /** Returns {@code peer.connectiontimeout}. */
    public Duration connectionTimeout() {
        return values.get(ConnectionKeys.CONNECTION_TIMEOUT);
    }

    /** Returns {@code peer.limits.incompleteRequestBytes}. */
    public int incompleteRequestBytes() {
        return values.get(ConnectionKeys.INCOMPLETE_REQUEST_BYTES);
    }
}
