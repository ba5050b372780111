package dev.grapevine.peer;

import dev.grapevine.channel.GossipConfig;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.gossipservice.GossipServiceBuilder;
import dev.grapevine.peer.replication.PeerSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Settings with which a network on one machine finds together within a second or two. */
final class QuickSettings {
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration ALIVE_EXPIRATION = Duration.ofSeconds(3);
    private static final Duration LEADER_THRESHOLD = Duration.ofSeconds(2);

    private QuickSettings() {}

    static GossipServiceBuilder of(GossipServiceBuilder service) {
        Stream.of(
                        "aliveTimeInterval",
                        "reconnectInterval",
                        "publishStateInfoInterval",
                        "requestStateInfoInterval",
                        "election.membershipSampleInterval",
                        "election.leaderElectionDuration")
                .forEach(key -> service.with("peer.gossip." + key, TICK));
        return service.with("peer.gossip.aliveExpirationTimeout", ALIVE_EXPIRATION)
                .with("peer.gossip.election.startupGracePeriod", LEADER_THRESHOLD)
                .with("peer.gossip.election.leaderAliveThreshold", LEADER_THRESHOLD);
    }

    static PeerSettings of(PeerSettings usual, String... bootstrap) {
        DiscoveryConfig discovery = usual.discovery();
        GossipConfig gossip = usual.gossip();
        return usual.withDiscovery(new DiscoveryConfig(
                        discovery.endpoint(),
                        discovery.endpoint(),
                        List.of(bootstrap),
                        TICK,
                        ALIVE_EXPIRATION,
                        TICK.multipliedBy(2),
                        discovery.maxConnectionAttempts(),
                        discovery.msgExpirationFactor(),
                        discovery.publishCertPeriod(),
                        TICK,
                        discovery.pullPeerNum(),
                        discovery.revision(),
                        discovery.detection()))
                .withGossip(new GossipConfig(
                        gossip.push(),
                        gossip.pull(),
                        TICK,
                        TICK,
                        gossip.membershipTrackerInterval(),
                        LEADER_THRESHOLD,
                        gossip.maxBlockCountToStore()))
                .withElection(new ElectionConfig(true, false, LEADER_THRESHOLD, TICK, LEADER_THRESHOLD, TICK));
    }
}
