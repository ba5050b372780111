package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of leader election. */
public final class ElectionKeys {
    public static final Section SECTION = new Section("Leader election");

    public static final Key<Boolean> USE_LEADER_ELECTION = SECTION.flag("peer.gossip.useLeaderElection", false)
            .same("The organisation's peers elect a leader that pulls blocks from the orderers.");

    public static final Key<Boolean> ORG_LEADER = SECTION.flag("peer.gossip.orgLeader", false)
            .inImage("true")
            .same("Makes this peer a static leader. Cannot be combined with `useLeaderElection`.");

    public static final Key<Duration> STARTUP_GRACE_PERIOD = SECTION.duration(
                    "peer.gossip.election.startupGracePeriod", "15s")
            .same("Longest wait for stable membership before the first election.");

    public static final Key<Duration> MEMBERSHIP_SAMPLE_INTERVAL = SECTION.duration(
                    "peer.gossip.election.membershipSampleInterval", "1s")
            .same("Sampling interval during that wait.");

    public static final Key<Duration> LEADER_ALIVE_THRESHOLD = SECTION.duration(
                    "peer.gossip.election.leaderAliveThreshold", "10s")
            .different("Silence after which the leader counts as dead. It must be at least 2ms.");

    public static final Key<Duration> LEADER_ELECTION_DURATION = SECTION.duration(
                    "peer.gossip.election.leaderElectionDuration", "5s")
            .same("How long an election collects proposals.");

    private ElectionKeys() {}
}
