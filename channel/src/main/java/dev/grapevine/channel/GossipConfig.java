package dev.grapevine.channel;

import dev.grapevine.channel.spread.SpreadTuning;
import dev.grapevine.gossip.pull.PullConfig;
import dev.grapevine.gossip.push.PushConfig;
import dev.grapevine.proto.Check;
import java.time.Duration;

/**
 * How gossip in channels works.
 *
 * @param requestStateInfoInterval between pulls of state info ({@code peer.gossip.requestStateInfoInterval})
 * @param publishStateInfoInterval between publications of our own, if it changed ({@code peer.gossip.publishStateInfoInterval});
 *     shorter lets others ask us for new blocks sooner
 * @param membershipTrackerInterval between looks at who is in a channel ({@code peer.gossip.membershipTrackerInterval})
 * @param leaderAliveThreshold of leader election; leadership messages are remembered ten times as long
 *     ({@code peer.gossip.election.leaderAliveThreshold})
 * @param maxBlockCountToStore how far behind the newest block one may be to be kept ({@code peer.gossip.maxBlockCountToStore})
 */
public record GossipConfig(
        PushConfig push,
        PullConfig pull,
        Duration requestStateInfoInterval,
        Duration publishStateInfoInterval,
        Duration membershipTrackerInterval,
        Duration leaderAliveThreshold,
        int maxBlockCountToStore) {
    private static final int LIVES = 100;
    private static final int LEADERSHIP_LIVES = 10;
    private static final int SWEEP_PULLS = 5;

    /** @throws IllegalArgumentException naming the key that is wrong */
    public GossipConfig {
        Check.positive("peer.gossip.requestStateInfoInterval", requestStateInfoInterval);
        Check.positive("peer.gossip.publishStateInfoInterval", publishStateInfoInterval);
        Check.positive("peer.gossip.membershipTrackerInterval", membershipTrackerInterval);
        Check.positive("peer.gossip.election.leaderAliveThreshold", leaderAliveThreshold);
        Check.positive("peer.gossip.maxBlockCountToStore", maxBlockCountToStore);
    }

    /** Fabric's values. */
    public static GossipConfig defaults() {
        return new GossipConfig(
                PushConfig.defaults(),
                PullConfig.defaults(),
                Duration.ofSeconds(4),
                Duration.ofSeconds(4),
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                10);
    }

    /**
     * How far behind the newest block one may be to be kept.
     *
     * @param spreading whether blocks are spread among Grapevine peers, where many may be on their way at once
     */
    int blocksBehind(boolean spreading) {
        return spreading ? Math.max(maxBlockCountToStore, SpreadTuning.AHEAD) : maxBlockCountToStore;
    }

    /**
     * How many blocks are kept for peers that pull.
     *
     * @param spreading whether blocks are spread among Grapevine peers, who may ask for each
     */
    int blocksHeld(boolean spreading) {
        return Math.max(maxBlockCountToStore + 1, spreading ? SpreadTuning.HELD : 0);
    }

    /** How long a block is offered to others. */
    Duration blockLife() {
        return pull.interval().multipliedBy(LIVES);
    }

    /** How long the state info of a channel we have not joined is remembered. */
    Duration unjoinedStateInfoLife() {
        return publishStateInfoInterval.multipliedBy(LIVES);
    }

    Duration leadershipLife() {
        return leaderAliveThreshold.multipliedBy(LEADERSHIP_LIVES);
    }

    /** Between looks for state info of peers that discovery has forgotten. */
    Duration stateInfoSweepInterval() {
        return pull.interval().multipliedBy(SWEEP_PULLS);
    }
}
