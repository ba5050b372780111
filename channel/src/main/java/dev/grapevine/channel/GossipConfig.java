package dev.grapevine.channel;

import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.SettingsView;
import dev.grapevine.channel.spread.SpreadTuning;
import java.time.Duration;

/** The limits and lifetimes that gossip in channels derives from the keys. */
public record GossipConfig(SettingValues values) implements SettingsView {
    private static final int LIVES = 100;
    private static final int LEADERSHIP_LIVES = 10;
    private static final int SWEEP_PULLS = 5;

    /**
     * How far behind the newest block one may be to be kept.
     *
     * @param spreading whether blocks are spread among Grapevine peers, where many may be on their way at once
     */
    int blocksBehind(boolean spreading) {
        return Math.max(get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE), spreading ? SpreadTuning.AHEAD : 0);
    }

    /**
     * How many blocks are kept for peers that pull.
     *
     * @param spreading whether blocks are spread among Grapevine peers, who may ask for each
     */
    int blocksHeld(boolean spreading) {
        return Math.max(get(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE) + 1, spreading ? SpreadTuning.HELD : 0);
    }

    /** How long a block is offered to others. */
    Duration blockLife() {
        return get(GossipKeys.PULL_INTERVAL).multipliedBy(LIVES);
    }

    /** How long the state info of a channel we have not joined is remembered. */
    Duration unjoinedStateInfoLife() {
        return get(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL).multipliedBy(LIVES);
    }

    Duration leadershipLife() {
        return get(ElectionKeys.LEADER_ALIVE_THRESHOLD).multipliedBy(LEADERSHIP_LIVES);
    }

    /** Between looks for state info of peers that discovery has forgotten. */
    Duration stateInfoSweepInterval() {
        return get(GossipKeys.PULL_INTERVAL).multipliedBy(SWEEP_PULLS);
    }
}
