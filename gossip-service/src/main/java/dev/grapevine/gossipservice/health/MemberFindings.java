package dev.grapevine.gossipservice.health;

import dev.grapevine.base.Printable;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.replication.Departure;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings about the other peers that this one has lost. On the loop only. */
public final class MemberFindings {
    /** The most peers or organisations that a finding names. */
    private static final int NAMED = 5;

    private MemberFindings() {}

    public static List<HealthFinding> of(PeerNode node) {
        List<Departure> dead = node.departures().all().stream()
                .filter(gone -> node.discovery().dialling().redials(gone.member()))
                .toList();
        List<HealthFinding> findings = new ArrayList<>();
        if (!dead.isEmpty()
                && node.membership().alive().isEmpty()
                && node.rejoin().waitsFor().isEmpty()) {
            findings.add(Problem.ISOLATED.of("peer", "reaches none of the other peers that it knows"));
        }
        for (JoinedChannel channel : node.channels()) {
            List<Departure> missed = dead.stream()
                    .filter(gone ->
                            gone.wasIn(channel) && node.discovery().dialling().misses(gone.member()))
                    .toList();
            if (!missed.isEmpty()) {
                findings.add(offline(missed, channel, node.organisation()));
            }
        }
        return findings;
    }

    private static HealthFinding offline(List<Departure> missed, JoinedChannel channel, MspId own) {
        Set<MspId> present = channel.gossip().wholePeers().stream()
                .map(ChannelPeer::organisation)
                .collect(Collectors.toSet());
        String peers = some(missed.stream().map(gone -> gone.name() + " (" + gone.reason() + ")"));
        String absent = some(missed.stream()
                .map(Departure::organisation)
                .filter(organisation -> !organisation.equals(own) && !present.contains(organisation))
                .map(MspId::name)
                .distinct());
        HealthFinding finding = Problem.PEERS_OFFLINE.in(
                channel.id(),
                "has offline peers: " + peers + (absent.isEmpty() ? "" : "; no peer is left of " + absent));
        boolean matters = !absent.isEmpty()
                || missed.stream().anyMatch(gone -> gone.organisation().equals(own));
        return matters ? finding : finding.tolerated(Severity.NOTE);
    }

    static String some(Stream<String> texts) {
        List<String> all = texts.sorted().toList();
        String named = Printable.of(String.join(", ", all.subList(0, Math.min(NAMED, all.size()))));
        return all.size() > NAMED ? named + " and " + (all.size() - NAMED) + " more" : named;
    }
}
