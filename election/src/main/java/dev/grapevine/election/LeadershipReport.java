package dev.grapevine.election;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_LEADER_ELECTION_LEADER;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the world whether we lead: listener, log and the gauge {@code gossip_leader_election_leader}. */
final class LeadershipReport {
    private final Logger log = LoggerFactory.getLogger(Election.class);
    private final ChannelId channel;
    private final boolean elected;
    private final Consumer<Boolean> listener;
    private final Meters.Gauge gauge;
    private boolean leader;

    /** @param elected whether the leader is elected, and not configured */
    LeadershipReport(ChannelId channel, boolean elected, Consumer<Boolean> listener, Meters meters) {
        this.channel = channel;
        this.elected = elected;
        this.listener = listener;
        this.gauge = GOSSIP_LEADER_ELECTION_LEADER.in(meters, channel.name());
        gauge.set(0);
    }

    /** Says so if it is news. */
    void leads(boolean now) {
        if (now == leader) {
            return;
        }
        leader = now;
        gauge.set(now ? 1 : 0);
        // The lines about elections are in Fabric's words, because scripts wait for them.
        if (!now) {
            log.info("Renounced leadership, stopping delivery service for channel {}", channel);
        } else if (elected) {
            log.info("Elected as a leader, starting delivery service for channel {}", channel);
        } else {
            log.info("This peer is a static leader, starting delivery service for channel {}", channel);
        }
        listener.accept(now);
    }

    /** Logs that a static leader stays where an elected one would yield. */
    void cannotYield() {
        log.warn(
                "Retrying the ordering service: this peer is a static leader, ignoring"
                        + " peer.deliveryclient.reconnectTotalTimeThreshold: channel={}",
                channel);
    }

    /** Nobody is told of the end but the gauge. */
    void ended() {
        gauge.set(0);
    }
}
