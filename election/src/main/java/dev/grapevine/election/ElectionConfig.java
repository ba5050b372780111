package dev.grapevine.election;

import dev.grapevine.base.Check;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.SettingsView;
import java.time.Duration;

/**
 * The settings that decide which peer of an organisation pulls a channel's blocks from the ordering service. By default
 * a peer neither leads nor takes part in elections. A shorter {@code leaderAliveThreshold} replaces a failed leader
 * sooner, but mistakes a slow leader for a failed one more often. {@code leaderElectionDuration} must exceed the time
 * that a message takes to reach the whole organisation.
 */
public record ElectionConfig(SettingValues values) implements SettingsView {
    private static final Duration SHORTEST_THRESHOLD = Duration.ofMillis(2);
    private static final int PROMPTER = 10;

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    public ElectionConfig {
        if (values.get(ElectionKeys.USE_LEADER_ELECTION) && values.get(ElectionKeys.ORG_LEADER)) {
            throw new IllegalArgumentException("peer.gossip.useLeaderElection and peer.gossip.orgLeader are both true: "
                    + "set orgLeader to false to elect a leader, or useLeaderElection to false to make this peer one");
        }
        Key<Duration> threshold = ElectionKeys.LEADER_ALIVE_THRESHOLD;
        if (values.get(threshold).compareTo(SHORTEST_THRESHOLD) < 0) {
            throw Check.wrong(
                    threshold.name(),
                    values.get(threshold),
                    "at least 2ms; " + GoDuration.text(threshold.defaultValue()) + " is the default");
        }
    }

    /**
     * How long proposals are collected when everybody has just learned that the leader is dead. The membership is known then,
     * so it only has to exceed the time between the first and the last to learn it, and a message's way.
     */
    Duration promptElectionDuration() {
        return get(ElectionKeys.LEADER_ELECTION_DURATION).dividedBy(PROMPTER);
    }

    Duration declarationPeriod() {
        return get(ElectionKeys.LEADER_ALIVE_THRESHOLD).dividedBy(2);
    }

    /** How long who yielded stays out of elections unless another leader appears before. */
    Duration yieldPeriod() {
        return get(ElectionKeys.LEADER_ALIVE_THRESHOLD).multipliedBy(6);
    }
}
