package dev.grapevine.gossip.pull;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.GossipKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings for pulling blocks and identities. A new round ends the previous one, so the interval should exceed the
 * sum of the waits for digests and responses.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 */
@PublicApi
public record PullConfig(@Internal SettingValues values) {

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public PullConfig {
        values = values.checked(GossipKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public PullConfig(Duration interval, int peers, Duration digestWait, Duration requestWait, Duration responseWait) {
        this(SettingValues.DEFAULTS
                .with(GossipKeys.PULL_INTERVAL, interval)
                .with(GossipKeys.PULL_PEER_NUM, peers)
                .with(GossipKeys.DIGEST_WAIT_TIME, digestWait)
                .with(GossipKeys.REQUEST_WAIT_TIME, requestWait)
                .with(GossipKeys.RESPONSE_WAIT_TIME, responseWait));
    }

    /** Returns the settings in which every key has its default. */
    public static PullConfig defaults() {
        return new PullConfig(SettingValues.DEFAULTS);
    }

    /** Returns {@code peer.gossip.pullInterval}. */
    public Duration interval() {
        return values.get(GossipKeys.PULL_INTERVAL);
    }

    /** Returns {@code peer.gossip.pullPeerNum}. */
    public int peers() {
        return values.get(GossipKeys.PULL_PEER_NUM);
    }

    /** Returns {@code peer.gossip.digestWaitTime}. */
    public Duration digestWait() {
        return values.get(GossipKeys.DIGEST_WAIT_TIME);
    }

    /** Returns {@code peer.gossip.requestWaitTime}. */
    public Duration requestWait() {
        return values.get(GossipKeys.REQUEST_WAIT_TIME);
    }

    /** Returns {@code peer.gossip.responseWaitTime}. */
    public Duration responseWait() {
        return values.get(GossipKeys.RESPONSE_WAIT_TIME);
    }
}
