package dev.grapevine.peer.health;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.util.ArrayList;
import java.util.List;

/** The findings about the other peers that this one has lost. On the loop only. */
public final class MemberFindings {
    private MemberFindings() {}

    public static List<HealthFinding> of(PeerNode node) {
        List<NetworkMember> dead = node.discovery().dead();
        List<HealthFinding> findings = new ArrayList<>();
        if (!dead.isEmpty()
                && node.discovery().alive().isEmpty()
                && node.rejoin().waitsFor().isEmpty()) {
            findings.add(Problem.ISOLATED.of("peer", "reaches none of the other peers that it knows"));
        }
        for (JoinedChannel channel : node.channels()) {
            dead.stream()
                    .map(NetworkMember::pkiId)
                    .filter(channel::wasLastSeenIn)
                    .map(node.names()::of)
                    .sorted()
                    .reduce((one, other) -> one + ", " + other)
                    .ifPresent(names ->
                            findings.add(Problem.PEERS_OFFLINE.in(channel.id(), "has offline peers: " + names)));
        }
        return findings;
    }
}
