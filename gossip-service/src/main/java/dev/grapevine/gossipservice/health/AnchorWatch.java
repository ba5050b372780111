package dev.grapevine.gossipservice.health;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the organisations whose anchor peers lead this peer to nobody, even if it has never met them. On the loop only. */
public final class AnchorWatch {
    /** The time for a first dial and the exchange of members. */
    private static final Duration GRACE = Duration.ofSeconds(8);

    private final PeerNode node;
    private final Scheduler clock;
    private final Optional<X509Certificate> tls;
    private Map<ChannelId, Long> lackingSince = Map.of();

    public AnchorWatch(PeerNode node, Scheduler clock, Optional<X509Certificate> tls) {
        this.node = node;
        this.clock = clock;
        this.tls = tls;
    }

    public List<HealthFinding> findings() {
        Set<MspId> seen = new HashSet<>(Set.of(node.organisation()));
        node.membership()
                .alive()
                .forEach(member ->
                        node.identities().organisationOf(member.pkiId()).ifPresent(seen::add));
        Map<ChannelId, Long> lacking = new HashMap<>();
        List<HealthFinding> findings = new ArrayList<>();
        for (JoinedChannel channel : node.channels()) {
            Optional<HealthFinding> finding =
                    node.membership().self().endpoint().isEmpty() ? hidden(channel) : unreachable(channel, seen);
            if (finding.isPresent()) {
                long since = lackingSince.getOrDefault(channel.id(), clock.nanoTime());
                lacking.put(channel.id(), since);
                if (clock.nanoTime() - since >= GRACE.toNanos()) {
                    findings.add(finding.get());
                }
            }
        }
        lackingSince = lacking;
        return findings;
    }

    private static Optional<HealthFinding> unreachable(JoinedChannel channel, Set<MspId> seen) {
        String unseen = MemberFindings.some(channel.settings().anchors().stream()
                .filter(anchor -> !seen.contains(anchor.organisation()))
                .map(anchor -> anchor.host() + ":" + anchor.port() + " of " + anchor.organisation()));
        return unseen.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.ANCHORS_UNREACHABLE.in(
                        channel.id(), "has anchor peers that lead to no peer: " + unseen));
    }

    private Optional<HealthFinding> hidden(JoinedChannel channel) {
        String own = node.membership().self().preferredEndpoint();
        List<String> others = Stream.concat(node.membership().alive().stream(), node.membership().dead().stream())
                .map(NetworkMember::endpoint)
                .toList();
        return channel.settings().anchors().stream()
                .filter(anchor -> channel.settings().organisations().size() > 1
                        && anchor.organisation().equals(node.organisation()))
                .map(anchor -> new Endpoint(anchor.host(), anchor.port()))
                .filter(anchor -> isThisPeer(anchor, own, tls, others))
                .map(anchor -> missing(channel.id(), anchor.toString().equalsIgnoreCase(own)))
                .max(Comparator.comparing(HealthFinding::severity));
    }

    private static HealthFinding missing(ChannelId channel, boolean isCertain) {
        String reason = "has this peer as an anchor peer, but peer.gossip.externalEndpoint is not set";
        return isCertain
                ? Problem.EXTERNAL_ENDPOINT_MISSING.in(channel, reason)
                : Problem.EXTERNAL_ENDPOINT_MISSING
                        .in(channel, "probably " + reason)
                        .tolerated(Severity.WARNING);
    }

    /** Behind NAT, only the TLS certificate may have the public host. Peers can share such a name, so no other one may advertise the address. */
    static boolean isThisPeer(Endpoint anchor, String own, Optional<X509Certificate> tls, List<String> others) {
        return anchor.toString().equalsIgnoreCase(own)
                || (own.endsWith(":" + anchor.port())
                        && tls.filter(certificate -> lists(certificate, anchor.host()))
                                .isPresent()
                        && others.stream().noneMatch(anchor.toString()::equalsIgnoreCase));
    }

    /** A wildcard does not count. It would match a longer name too. */
    private static boolean lists(X509Certificate certificate, String host) {
        return ClientChannels.isFor(host, certificate) && !ClientChannels.isFor("x" + host, certificate);
    }
}
