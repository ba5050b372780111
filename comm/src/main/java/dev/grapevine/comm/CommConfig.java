package dev.grapevine.comm;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.ConnectionKeys;
import dev.grapevine.proto.settings.ExtensionKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings of gossip connections between peers.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 *
 * @param transport the settings of the underlying gRPC connections
 */
@PublicApi
public record CommConfig(@Internal SettingValues values, TransportConfig transport) {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public CommConfig {
        values = values.checked(ConnectionKeys.SECTION, ExtensionKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public CommConfig(
            Duration dialTimeout,
            Duration connTimeout,
            int recvBuffSize,
            int sendBuffSize,
            boolean extensions,
            TransportConfig transport) {
        this(
                SettingValues.DEFAULTS
                        .with(ConnectionKeys.DIAL_TIMEOUT, dialTimeout)
                        .with(ConnectionKeys.CONN_TIMEOUT, connTimeout)
                        .with(ConnectionKeys.RECV_BUFF_SIZE, recvBuffSize)
                        .with(ConnectionKeys.SEND_BUFF_SIZE, sendBuffSize)
                        .with(ExtensionKeys.EXTENSIONS, extensions),
                transport);
    }

    /** Returns the settings in which every key has its default. */
    public static CommConfig defaults() {
        return new CommConfig(SettingValues.DEFAULTS, TransportConfig.defaults());
    }

    /** Returns {@code peer.gossip.dialTimeout}. */
    public Duration dialTimeout() {
        return values.get(ConnectionKeys.DIAL_TIMEOUT);
    }

    /** Returns {@code peer.gossip.connTimeout}. */
    public Duration connTimeout() {
        return values.get(ConnectionKeys.CONN_TIMEOUT);
    }

    /** Returns {@code peer.gossip.recvBuffSize}. */
    public int recvBuffSize() {
        return values.get(ConnectionKeys.RECV_BUFF_SIZE);
    }

    /** Returns {@code peer.gossip.sendBuffSize}. */
    public int sendBuffSize() {
        return values.get(ConnectionKeys.SEND_BUFF_SIZE);
    }

    /** Returns {@code peer.gossip.extensions}. */
    public boolean extensions() {
        return values.get(ExtensionKeys.EXTENSIONS);
    }

    /** Returns {@code peer.gossip.compressBlocks}. */
    public boolean compressBlocks() {
        return values.get(ExtensionKeys.COMPRESS_BLOCKS);
    }

    /** Returns a copy whose handshake announces Grapevine's extensions, or does not. */
    public CommConfig withExtensions(boolean announced) {
        return new CommConfig(values.with(ExtensionKeys.EXTENSIONS, announced), transport);
    }

    /** Returns a copy that sends blocks compressed or uncompressed. */
    public CommConfig withCompressBlocks(boolean compress) {
        return new CommConfig(values.with(ExtensionKeys.COMPRESS_BLOCKS, compress), transport);
    }

    /** How close two dials must be to count as simultaneous: as long as one of them can take. */
    Duration simultaneous() {
        return dialTimeout().plus(connTimeout());
    }
}
