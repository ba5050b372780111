package dev.grapevine.gossip.push;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.GossipKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings for pushing messages. A larger fan-out spreads a message faster, and costs bandwidth in proportion.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 */
@PublicApi
public record PushConfig(@Internal SettingValues values) {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public PushConfig {
        values = values.checked(GossipKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public PushConfig(Duration maxBurstLatency, int maxBurstSize, int iterations, int peers) {
        this(SettingValues.DEFAULTS
                .with(GossipKeys.MAX_PROPAGATION_BURST_LATENCY, maxBurstLatency)
                .with(GossipKeys.MAX_PROPAGATION_BURST_SIZE, maxBurstSize)
                .with(GossipKeys.PROPAGATE_ITERATIONS, iterations)
                .with(GossipKeys.PROPAGATE_PEER_NUM, peers));
    }

    /** Returns the settings in which every key has its default. */
    public static PushConfig defaults() {
        return new PushConfig(SettingValues.DEFAULTS);
    }

    /** Returns {@code peer.gossip.maxPropagationBurstLatency}. */
    public Duration maxBurstLatency() {
        return values.get(GossipKeys.MAX_PROPAGATION_BURST_LATENCY);
    }

    /** Returns {@code peer.gossip.maxPropagationBurstSize}. */
    public int maxBurstSize() {
        return values.get(GossipKeys.MAX_PROPAGATION_BURST_SIZE);
    }

    /** Returns {@code peer.gossip.propagateIterations}. */
    public int iterations() {
        return values.get(GossipKeys.PROPAGATE_ITERATIONS);
    }

    /** Returns {@code peer.gossip.propagatePeerNum}. */
    public int peers() {
        return values.get(GossipKeys.PROPAGATE_PEER_NUM);
    }
}
