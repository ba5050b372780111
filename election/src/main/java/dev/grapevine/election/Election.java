package dev.grapevine.election;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.LeadershipMessage;

/**
 * This peer's part in the leadership of its organisation in one channel. On the loop only.
 *
 * <p>Either it takes part in elections, or its role is given by configuration; whoever runs the deliver client need not know
 * which.
 */
public interface Election {
    /** Begins; a leader by configuration leads when this returns. To be called once. */
    void start();

    /** Ends: no message is sent and the listener hears nothing any more. Calling it again does nothing. */
    void stop();

    /** Whether this peer leads now. */
    boolean isLeader();

    /**
     * The leader of our organisation in this channel as far as we know: ourselves, or the living peer whose declaration was the
     * last within the leader-alive threshold. Empty during an election, after yielding, and for a follower by configuration,
     * which listens to nobody.
     */
    Optional<PkiId> leader();

    /**
     * Steps down because the ordering service is out of reach, and lets others try for six times the leader-alive threshold.
     * Does nothing unless this peer is an elected leader.
     */
    void yieldLeadership();

    /** A peer is no longer alive; if it led, and this peer notices failures, it stands for election at once. */
    void lost(PkiId peer);

    /** Takes a leadership message of this channel whose signature was verified. */
    void receive(LeadershipMessage message);

    /**
     * The election, or the given role, that the configuration asks for.
     *
     * @param self our own PKI-ID
     * @param incarnation of our messages, in nanoseconds since the epoch; must be beyond that of any earlier election of ours
     *     here, also if the clock was set back, or nobody hears us
     * @param listener told on the loop of each change: true to pull blocks from the ordering service now, false to leave that to another
     *     peer. Stopping an election is no change
     */
    static Election of(
            ElectionConfig config,
            ChannelId channel,
            PkiId self,
            long incarnation,
            ElectionView view,
            Consumer<Boolean> listener,
            Scheduler scheduler,
            Meters meters) {
        LeadershipReport report =
                new LeadershipReport(channel, config.get(ElectionKeys.USE_LEADER_ELECTION), listener, meters);
        if (!config.get(ElectionKeys.USE_LEADER_ELECTION)) {
            return new GivenRole(config.get(ElectionKeys.ORG_LEADER), self, report);
        }
        LeadershipMessages messages = new LeadershipMessages(channel, self, incarnation);
        return new DynamicElection(config, self, view, messages, report, scheduler);
    }
}
