package dev.grapevine.election;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the world whether we lead: listener, log and the gauge {@code gossip_leader_election_leader}. */
final class LeadershipReport {
    private final Logger log = LoggerFactory.getLogger(Election.class);
    private final ChannelId channel;
    private final Consumer<Boolean> listener;
    private final Meters.Gauge gauge;
    private boolean leader;

    LeadershipReport(ChannelId channel, Consumer<Boolean> listener, Meters meters) {
        this.channel = channel;
        this.listener = listener;
        this.gauge = meters.gauge("gossip_leader_election_leader", "channel", channel.name());
        gauge.set(0);
    }

    /** Says so if it is news. */
    void leads(boolean now) {
        if (now == leader) {
            return;
        }
        leader = now;
        gauge.set(now ? 1 : 0);
        log.info(
                "{}: channel={}",
                now ? "Became the organisation's leader" : "No longer the organisation's leader",
                channel);
        listener.accept(now);
    }

    /** Nobody is told of the end but the gauge. */
    void ended() {
        gauge.set(0);
    }
}
