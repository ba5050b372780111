package dev.grapevine.channel;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_MEMBERSHIP_TOTAL_PEERS_KNOWN;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts the peers that enter and leave a channel's view. */
final class MembershipTracker {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipTracker.class);

    private final ChannelId channel;
    private final Meters.Gauge known;
    private List<NetworkMember> looked = List.of();
    private Set<PkiId> last = new TreeSet<>();

    MembershipTracker(ChannelId channel, Meters meters) {
        this.channel = channel;
        this.known = GOSSIP_MEMBERSHIP_TOTAL_PEERS_KNOWN.in(meters, channel.name());
    }

    /** Sets the gauge without logging. */
    void count(int members) {
        known.set(members);
    }

    /**
     * Compares the view with that of the last look.
     *
     * @param peers another list whenever somebody has come or gone
     */
    @SuppressWarnings("ReferenceEquality")
    void look(List<NetworkMember> peers) {
        if (peers == looked) {
            return;
        }
        List<NetworkMember> before = looked;
        looked = peers;
        Set<PkiId> now = peers.stream().map(NetworkMember::pkiId).collect(Collectors.toCollection(TreeSet::new));
        Set<PkiId> online = new TreeSet<>(now);
        online.removeAll(last);
        Set<PkiId> offline = new TreeSet<>(last);
        offline.removeAll(now);
        last = now;
        known.set(now.size());
        log("offline", offline, before);
        log("online", online, peers);
    }

    /** The words are Fabric's, because deployment tools wait for them. Each direction has its own line, so that both begin as those tools expect. */
    private void log(String direction, Set<PkiId> changed, List<NetworkMember> members) {
        if (!changed.isEmpty()) {
            LOG.info(
                    "Membership view has changed. peers went {}: [{}], peers={} channel={}",
                    direction,
                    members.stream()
                            .filter(member -> changed.contains(member.pkiId()))
                            .map(member -> "[" + member.preferredEndpoint() + " " + member.pkiId() + "]")
                            .collect(Collectors.joining(" ")),
                    last.size(),
                    channel);
        }
    }
}
