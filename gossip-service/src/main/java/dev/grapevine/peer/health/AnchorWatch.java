package dev.grapevine.peer.health;

import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the organisations whose anchor peers lead this peer to nobody, even if it has never met them. On the loop only. */
public final class AnchorWatch {
    /** The time for a first dial and the exchange of members. */
    private static final Duration GRACE = Duration.ofSeconds(8);

    private final PeerNode node;
    private final Scheduler clock;
    private Map<ChannelId, Long> lackingSince = Map.of();

    public AnchorWatch(PeerNode node, Scheduler clock) {
        this.node = node;
        this.clock = clock;
    }

    public List<HealthFinding> findings() {
        if (node.discovery().self().endpoint().isEmpty()) {
            return node.channels().stream()
                    .filter(this::isAnchorForOthers)
                    .map(channel -> Problem.EXTERNAL_ENDPOINT_MISSING.in(
                            channel.id(),
                            "has this peer as an anchor peer, but peer.gossip.externalEndpoint is not set"))
                    .toList();
        }
        Set<MspId> seen = new HashSet<>(Set.of(node.organisation()));
        node.discovery()
                .alive()
                .forEach(member ->
                        node.identities().organisationOf(member.pkiId()).ifPresent(seen::add));
        Map<ChannelId, Long> lacking = new HashMap<>();
        List<HealthFinding> findings = new ArrayList<>();
        for (JoinedChannel channel : node.channels()) {
            String unseen = MemberFindings.some(channel.settings().anchors().stream()
                    .filter(anchor -> !seen.contains(anchor.organisation()))
                    .map(anchor -> anchor.host() + ":" + anchor.port() + " of " + anchor.organisation()));
            if (!unseen.isEmpty()) {
                long since = lackingSince.getOrDefault(channel.id(), clock.nanoTime());
                lacking.put(channel.id(), since);
                if (clock.nanoTime() - since >= GRACE.toNanos()) {
                    findings.add(Problem.ANCHORS_UNREACHABLE.in(
                            channel.id(), "has anchor peers that lead to no peer: " + unseen));
                }
            }
        }
        lackingSince = lacking;
        return findings;
    }

    private boolean isAnchorForOthers(JoinedChannel channel) {
        String own = node.discovery().self().preferredEndpoint();
        return channel.settings().organisations().size() > 1
                && channel.settings().anchors().stream()
                        .anyMatch(anchor -> anchor.organisation().equals(node.organisation())
                                && new Endpoint(anchor.host(), anchor.port())
                                        .toString()
                                        .equalsIgnoreCase(own));
    }
}
