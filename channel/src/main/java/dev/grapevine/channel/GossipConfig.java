package dev.grapevine.channel;

import dev.grapevine.channel.spread.SpreadTuning;
import dev.grapevine.gossip.pull.PullConfig;
import dev.grapevine.gossip.push.PushConfig;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.ChannelKeys;
import dev.grapevine.proto.settings.ElectionKeys;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings of gossip in channels.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 *
 * @param push the settings of pushes
 * @param pull the settings of pulls
 */
@PublicApi
public record GossipConfig(@Internal SettingValues values, PushConfig push, PullConfig pull) {
    private static final int LIVES = 100;
    private static final int LEADERSHIP_LIVES = 10;
    private static final int SWEEP_PULLS = 5;

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
    public GossipConfig {
        values = values.checked(ChannelKeys.SECTION, ElectionKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public GossipConfig(
            PushConfig push,
            PullConfig pull,
            Duration requestStateInfoInterval,
            Duration publishStateInfoInterval,
            Duration membershipTrackerInterval,
            Duration leaderAliveThreshold,
            int maxBlockCountToStore) {
        this(
                SettingValues.DEFAULTS
                        .with(ChannelKeys.REQUEST_STATE_INFO_INTERVAL, requestStateInfoInterval)
                        .with(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL, publishStateInfoInterval)
                        .with(ChannelKeys.MEMBERSHIP_TRACKER_INTERVAL, membershipTrackerInterval)
                        .with(ElectionKeys.LEADER_ALIVE_THRESHOLD, leaderAliveThreshold)
                        .with(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE, maxBlockCountToStore),
                push,
                pull);
    }

    /** Returns the settings in which every key has its default. */
    public static GossipConfig defaults() {
        return new GossipConfig(SettingValues.DEFAULTS, PushConfig.defaults(), PullConfig.defaults());
    }

    /** Returns {@code peer.gossip.requestStateInfoInterval}. */
    public Duration requestStateInfoInterval() {
        return values.get(ChannelKeys.REQUEST_STATE_INFO_INTERVAL);
    }

    /** Returns {@code peer.gossip.publishStateInfoInterval}. */
    public Duration publishStateInfoInterval() {
        return values.get(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL);
    }

    /** Returns {@code peer.gossip.membershipTrackerInterval}. */
    public Duration membershipTrackerInterval() {
        return values.get(ChannelKeys.MEMBERSHIP_TRACKER_INTERVAL);
    }

    /** Returns {@code peer.gossip.election.leaderAliveThreshold}. */
    public Duration leaderAliveThreshold() {
        return values.get(ElectionKeys.LEADER_ALIVE_THRESHOLD);
    }

    /** Returns {@code peer.gossip.maxBlockCountToStore}. */
    public int maxBlockCountToStore() {
        return values.get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE);
    }

    /**
     * How far behind the newest block one may be to be kept.
     *
     * @param spreading whether blocks are spread among Grapevine peers, where many may be on their way at once
     */
    int blocksBehind(boolean spreading) {
        return spreading ? Math.max(maxBlockCountToStore(), SpreadTuning.AHEAD) : maxBlockCountToStore();
    }

    /**
     * How many blocks are kept for peers that pull.
     *
     * @param spreading whether blocks are spread among Grapevine peers, who may ask for each
     */
    int blocksHeld(boolean spreading) {
        return Math.max(maxBlockCountToStore() + 1, spreading ? SpreadTuning.HELD : 0);
    }

    /** How long a block is offered to others. */
    Duration blockLife() {
        return pull.interval().multipliedBy(LIVES);
    }

    /** How long the state info of a channel we have not joined is remembered. */
    Duration unjoinedStateInfoLife() {
        return publishStateInfoInterval().multipliedBy(LIVES);
    }

    Duration leadershipLife() {
        return leaderAliveThreshold().multipliedBy(LEADERSHIP_LIVES);
    }

    /** Between looks for state info of peers that discovery has forgotten. */
    Duration stateInfoSweepInterval() {
        return pull.interval().multipliedBy(SWEEP_PULLS);
    }
}
