package dev.grapevine.gossipservice.replication;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Properties;

/** Records which peers have gone and why. A record lasts for a day, or for as long as its peer is redialled. On the loop only. */
public final class Departures implements MembershipListener {
    private static final Duration RETENTION = Duration.ofDays(1);
    private static final int CAPACITY = 1_000;

    private final PeerNode node;
    private final Scheduler scheduler;
    /** The identity store drops an expired or revoked identity before its peer departs. */
    private final Map<PkiId, ValidIdentity> living = new HashMap<>();

    private final Map<PkiId, Departure> recorded = BoundedMap.ofLastPut(CAPACITY);

    Departures(PeerNode node, Scheduler scheduler) {
        this.node = node;
        this.scheduler = scheduler;
    }

    @Override
    public void joined(NetworkMember member) {
        recorded.remove(member.pkiId());
        node.identities()
                .get(member.pkiId(), scheduler.wallTime())
                .ifPresent(identity -> living.put(member.pkiId(), identity));
    }

    void departed(NetworkMember member, String reason) {
        ValidIdentity identity = living.remove(member.pkiId());
        if (identity != null) {
            recorded.put(
                    member.pkiId(),
                    new Departure(
                            member,
                            identity.commonName(),
                            identity.mspId(),
                            reason,
                            Optional.of(scheduler.wallTime()),
                            announcedBy(member)));
        }
    }

    private Map<ChannelId, Properties> announcedBy(NetworkMember member) {
        Map<ChannelId, Properties> announced = new HashMap<>();
        for (JoinedChannel channel : node.channels()) {
            channel.gossip().propertiesOf(member.pkiId()).ifPresent(last -> announced.put(channel.id(), last));
        }
        return announced;
    }

    /** Returns the offline peers, the latest departure first. */
    public List<Departure> all() {
        Instant oldest = scheduler.wallTime().minus(RETENTION);
        recorded.values()
                .removeIf(gone -> gone.time().orElseThrow().isBefore(oldest)
                        && !node.discovery().dialling().redials(gone.member()));
        List<Departure> all = new ArrayList<>(recorded.values());
        Collections.reverse(all);
        for (NetworkMember member : node.membership().dead()) {
            if (!recorded.containsKey(member.pkiId())) {
                unwitnessed(member).ifPresent(all::add);
            }
        }
        return all.isEmpty() ? all : withoutReplaced(all);
    }

    /** Describes a peer that was offline already when this one heard of it. */
    private Optional<Departure> unwitnessed(NetworkMember member) {
        return node.identities()
                .organisationOf(member.pkiId())
                .map(organisation -> new Departure(
                        member,
                        node.names().of(member.pkiId()),
                        organisation,
                        "it has not responded since this peer heard of it",
                        Optional.empty(),
                        announcedBy(member)));
    }

    /** A renewed certificate has another PKI-ID, so a peer is recognised by its name or address within its organisation. */
    private List<Departure> withoutReplaced(List<Departure> latestFirst) {
        Set<Label> taken = new HashSet<>(labelsOf(node.membership().self()));
        node.membership().alive().forEach(member -> taken.addAll(labelsOf(member)));
        List<Departure> remaining = new ArrayList<>();
        for (Departure gone : latestFirst) {
            List<Label> labels = labels(gone.organisation(), gone.name(), gone.member());
            if (Collections.disjoint(taken, labels)) {
                remaining.add(gone);
            }
            taken.addAll(labels);
        }
        return remaining;
    }

    private List<Label> labelsOf(NetworkMember member) {
        return node.identities()
                .organisationOf(member.pkiId())
                .map(organisation -> labels(organisation, node.names().of(member.pkiId()), member))
                .orElse(List.of());
    }

    private static List<Label> labels(MspId organisation, String name, NetworkMember member) {
        return Stream.of(name, member.preferredEndpoint())
                .filter(text -> !text.isEmpty())
                .map(text -> new Label(organisation, text))
                .toList();
    }

    private record Label(MspId organisation, String text) {}
}
