package dev.grapevine.peer;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.gossipservice.GossipServiceBuilder;
import java.util.List;
import java.util.Map;

/** Settings with which a network on one machine finds together within a second or two. */
final class QuickSettings {
    private static final String TICK = "200ms";

    /** The keys of both a peer and a gossip service. */
    private static final Map<String, String> KEYS = Map.of(
            "peer.gossip.aliveTimeInterval", TICK,
            "peer.gossip.aliveExpirationTimeout", "3s",
            "peer.gossip.reconnectInterval", TICK,
            "peer.gossip.publishStateInfoInterval", TICK,
            "peer.gossip.requestStateInfoInterval", TICK,
            "peer.gossip.election.membershipSampleInterval", TICK,
            "peer.gossip.election.leaderElectionDuration", TICK,
            "peer.gossip.election.startupGracePeriod", "2s",
            "peer.gossip.election.leaderAliveThreshold", "2s");

    private QuickSettings() {}

    static GossipServiceBuilder of(GossipServiceBuilder service) {
        KEYS.forEach(service::with);
        return service;
    }

    static PeerOptions of(PeerOptions peer, String... bootstrap) {
        return peer.with(KEYS)
                .with(Map.of(
                        "peer.gossip.externalEndpoint", peer.get(MembershipKeys.ENDPOINT),
                        "peer.gossip.bootstrap", List.of(bootstrap),
                        "peer.gossip.reconnectInterval", "400ms",
                        "peer.gossip.pullInterval", "1s",
                        "peer.gossip.digestWaitTime", "300ms",
                        "peer.gossip.responseWaitTime", "600ms"));
    }
}
