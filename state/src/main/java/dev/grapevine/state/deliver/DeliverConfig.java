package dev.grapevine.state.deliver;

import dev.grapevine.proto.Check;
import dev.grapevine.proto.GoDuration;
import java.time.Duration;
import java.util.List;

/**
 * How a peer pulls blocks from the ordering service. Keys are below {@code peer.deliveryclient} unless they say otherwise.
 *
 * @param reconnectTotalTimeThreshold {@code reconnectTotalTimeThreshold}: time spent waiting between failed attempts, without
 *     a block in between, after which an elected leader lets another peer try
 * @param reconnectBackoffThreshold {@code peer.deliveryclient.reConnectBackoffThreshold}: longest wait between two attempts
 * @param minimalReconnectInterval {@code minimalReconnectInterval}: longest wait after the first failure; it grows by a fifth
 *     with each further one
 * @param connTimeout {@code connTimeout}: how long dialling an ordering node may take
 * @param keepaliveInterval {@code peer.keepalive.deliveryClient.interval}: silence after which the connection is probed
 * @param keepaliveTimeout {@code peer.keepalive.deliveryClient.timeout}: how long the answer to that probe may take
 * @param blockGossipEnabled {@code blockGossipEnabled}: whether blocks from the ordering service are pushed to other peers
 * @param addressOverrides {@code addressOverrides}
 * @param blockCensorshipTimeout longest time that the ordering node in use may be behind what is known
 *     to exist. Mostly it is left after {@code connTimeout}
 * @param comparing {@code policy}: whether headers of other ordering nodes are read under BFT ({@code cluster}), or not ({@code simple})
 */
public record DeliverConfig(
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
    /** @throws IllegalArgumentException naming the key whose value is wrong, and what would be right */
    public DeliverConfig {
        Check.positive("peer.deliveryclient.reconnectTotalTimeThreshold", reconnectTotalTimeThreshold);
        Check.positive("peer.deliveryclient.minimalReconnectInterval", minimalReconnectInterval);
        Check.positive("peer.deliveryclient.connTimeout", connTimeout);
        Check.positive("peer.keepalive.deliveryClient.interval", keepaliveInterval);
        Check.positive("peer.keepalive.deliveryClient.timeout", keepaliveTimeout);
        Check.positive("peer.deliveryclient.blockCensorshipTimeoutKey", blockCensorshipTimeout);
        if (reconnectBackoffThreshold.compareTo(minimalReconnectInterval) < 0) {
            throw Check.wrong(
                    "peer.deliveryclient.reConnectBackoffThreshold",
                    reconnectBackoffThreshold,
                    "at least minimalReconnectInterval (" + GoDuration.text(minimalReconnectInterval) + ")");
        }
        addressOverrides = List.copyOf(addressOverrides);
    }

    /** Fabric's: one hour, one hour, 100 ms, 3 s, 60 s, 20 s, gossip on, no overrides, 30 s, cluster. */
    public static DeliverConfig defaults() {
        return new DeliverConfig(
                Duration.ofHours(1),
                Duration.ofHours(1),
                Duration.ofMillis(100),
                Duration.ofSeconds(3),
                Duration.ofSeconds(60),
                Duration.ofSeconds(20),
                true,
                List.of(),
                Duration.ofSeconds(30),
                true);
    }
}
