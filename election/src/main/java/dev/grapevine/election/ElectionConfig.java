package dev.grapevine.election;

import dev.grapevine.proto.Check;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.ElectionKeys;
import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.SettingValues;
import java.time.Duration;

/**
 * The settings that decide which peer of an organisation pulls a channel's blocks from the ordering service. By default
 * a peer neither leads nor takes part in elections. A shorter {@link #leaderAliveThreshold} replaces a failed leader
 * sooner, but mistakes a slow leader for a failed one more often. {@link #leaderElectionDuration} must exceed the time
 * that a message takes to reach the whole organisation.
 *
 * <p>{@code PeerOptions.with} sets each key by its name, and docs/reference/configuration.md explains the keys.
 */
@PublicApi
public record ElectionConfig(@Internal SettingValues values) {
    private static final Duration SHORTEST_THRESHOLD = Duration.ofMillis(2);
    private static final int PROMPTER = 10;

    /** Checks the values, and throws an {@link IllegalArgumentException} that names an invalid key. */
    @Internal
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
        values = values.checked(ElectionKeys.SECTION);
    }

    /** Sets the keys that earlier releases had. All other keys have their defaults. */
    @Internal
    public ElectionConfig(
            boolean useLeaderElection,
            boolean orgLeader,
            Duration startupGracePeriod,
            Duration membershipSampleInterval,
            Duration leaderAliveThreshold,
            Duration leaderElectionDuration) {
        this(SettingValues.DEFAULTS
                .with(ElectionKeys.USE_LEADER_ELECTION, useLeaderElection)
                .with(ElectionKeys.ORG_LEADER, orgLeader)
                .with(ElectionKeys.STARTUP_GRACE_PERIOD, startupGracePeriod)
                .with(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL, membershipSampleInterval)
                .with(ElectionKeys.LEADER_ALIVE_THRESHOLD, leaderAliveThreshold)
                .with(ElectionKeys.LEADER_ELECTION_DURATION, leaderElectionDuration));
    }

    /** Returns the settings in which every key has its default. */
    public static ElectionConfig defaults() {
        return new ElectionConfig(SettingValues.DEFAULTS);
    }

    /** Returns {@code peer.gossip.useLeaderElection}. */
    public boolean useLeaderElection() {
        return values.get(ElectionKeys.USE_LEADER_ELECTION);
    }

    /** Returns {@code peer.gossip.orgLeader}. */
    public boolean orgLeader() {
        return values.get(ElectionKeys.ORG_LEADER);
    }

    /** Returns {@code peer.gossip.election.startupGracePeriod}. */
    public Duration startupGracePeriod() {
        return values.get(ElectionKeys.STARTUP_GRACE_PERIOD);
    }

    /** Returns {@code peer.gossip.election.membershipSampleInterval}. */
    public Duration membershipSampleInterval() {
        return values.get(ElectionKeys.MEMBERSHIP_SAMPLE_INTERVAL);
    }

    /** Returns {@code peer.gossip.election.leaderAliveThreshold}. */
    public Duration leaderAliveThreshold() {
        return values.get(ElectionKeys.LEADER_ALIVE_THRESHOLD);
    }

    /** Returns {@code peer.gossip.election.leaderElectionDuration}. */
    public Duration leaderElectionDuration() {
        return values.get(ElectionKeys.LEADER_ELECTION_DURATION);
    }

    /** Returns a copy with which the peer takes part in elections. */
    public ElectionConfig electing() {
        return withRole(true, false);
    }

    /** Returns a copy with which the peer is a static leader. */
    public ElectionConfig leading() {
        return withRole(false, true);
    }

    private ElectionConfig withRole(boolean election, boolean leader) {
        return new ElectionConfig(
                values.with(ElectionKeys.USE_LEADER_ELECTION, election).with(ElectionKeys.ORG_LEADER, leader));
    }

    /**
     * How long proposals are collected when everybody has just learned that the leader is dead. The membership is known then,
     * so it only has to exceed the time between the first and the last to learn it, and a message's way.
     */
    Duration promptElectionDuration() {
        return leaderElectionDuration().dividedBy(PROMPTER);
    }

    Duration declarationPeriod() {
        return leaderAliveThreshold().dividedBy(2);
    }

    /** How long who yielded stays out of elections unless another leader appears before. */
    Duration yieldPeriod() {
        return leaderAliveThreshold().multipliedBy(6);
    }
}
