package dev.grapevine.state.deliver;

import dev.grapevine.proto.Check;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.DeliveryKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;
import java.util.List;

/**
 * The settings for pulling blocks from the ordering service.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 *
 * @param addressOverrides the entries of {@code peer.deliveryclient.addressOverrides}
 */
@PublicApi
public record DeliverConfig(@Internal SettingValues values, List<AddressOverride> addressOverrides) {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public DeliverConfig {
        Duration longest = values.get(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD);
        Duration shortest = values.get(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL);
        if (longest.compareTo(shortest) < 0) {
            throw Check.wrong(
                    DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD.name(),
                    longest,
                    "at least minimalReconnectInterval (" + GoDuration.text(shortest) + ")");
        }
        values = values.checked(DeliveryKeys.SECTION);
        addressOverrides = List.copyOf(addressOverrides);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public DeliverConfig(
            Duration reconnectTotalTimeThreshold,
            Duration reconnectBackoffThreshold,
            Duration minimalReconnectInterval,
            Duration connTimeout,
            Duration keepaliveInterval,
            Duration keepaliveTimeout,
            boolean blockGossipEnabled,
            List<AddressOverride> addressOverrides,
            Duration blockCensorshipTimeout,
            boolean comparing) {
        this(
                SettingValues.DEFAULTS
                        .with(DeliveryKeys.RECONNECT_TOTAL_TIME_THRESHOLD, reconnectTotalTimeThreshold)
                        .with(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD, reconnectBackoffThreshold)
                        .with(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL, minimalReconnectInterval)
                        .with(DeliveryKeys.CONN_TIMEOUT, connTimeout)
                        .with(DeliveryKeys.KEEPALIVE_INTERVAL, keepaliveInterval)
                        .with(DeliveryKeys.KEEPALIVE_TIMEOUT, keepaliveTimeout)
                        .with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, blockGossipEnabled)
                        .with(DeliveryKeys.BLOCK_CENSORSHIP_TIMEOUT_KEY, blockCensorshipTimeout)
                        .with(DeliveryKeys.POLICY, comparing ? "cluster" : "simple"),
                addressOverrides);
    }

    /** Returns the settings in which every key has its default. */
    public static DeliverConfig defaults() {
        return new DeliverConfig(SettingValues.DEFAULTS, List.of());
    }

    /** Returns {@code peer.deliveryclient.reconnectTotalTimeThreshold}. */
    public Duration reconnectTotalTimeThreshold() {
        return values.get(DeliveryKeys.RECONNECT_TOTAL_TIME_THRESHOLD);
    }

    /** Returns {@code peer.deliveryclient.reConnectBackoffThreshold}. */
    public Duration reconnectBackoffThreshold() {
        return values.get(DeliveryKeys.RECONNECT_BACKOFF_THRESHOLD);
    }

    /** Returns {@code peer.deliveryclient.minimalReconnectInterval}. */
    public Duration minimalReconnectInterval() {
        return values.get(DeliveryKeys.MINIMAL_RECONNECT_INTERVAL);
    }

    /** Returns {@code peer.deliveryclient.connTimeout}. */
    public Duration connTimeout() {
        return values.get(DeliveryKeys.CONN_TIMEOUT);
    }

    /** Returns {@code peer.keepalive.deliveryClient.interval}. */
    public Duration keepaliveInterval() {
        return values.get(DeliveryKeys.KEEPALIVE_INTERVAL);
    }

    /** Returns {@code peer.keepalive.deliveryClient.timeout}. */
    public Duration keepaliveTimeout() {
        return values.get(DeliveryKeys.KEEPALIVE_TIMEOUT);
    }

    /** Returns {@code peer.deliveryclient.blockGossipEnabled}. */
    public boolean blockGossipEnabled() {
        return values.get(DeliveryKeys.BLOCK_GOSSIP_ENABLED);
    }

    /** Whether a key tells this peer to push blocks to Go peers. The default of {@link #blockGossipEnabled} covers only Grapevine peers. */
    @Internal
    public boolean pushesToGoPeers() {
        return values.find(DeliveryKeys.BLOCK_GOSSIP_ENABLED)
                .orElseGet(() -> values.get(DeliveryKeys.DETECT_STATIC_FOLLOWERS));
    }

    /** Returns {@code peer.deliveryclient.blockCensorshipTimeoutKey}. */
    public Duration blockCensorshipTimeout() {
        return values.get(DeliveryKeys.BLOCK_CENSORSHIP_TIMEOUT_KEY);
    }

    /** Returns whether {@code peer.deliveryclient.policy} is {@code cluster}. */
    public boolean comparing() {
        return values.get(DeliveryKeys.POLICY).equals("cluster");
    }
}
