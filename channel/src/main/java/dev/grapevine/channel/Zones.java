package dev.grapevine.channel;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Divides the other peers of this organisation in a channel by their zones. The peers without a label form one zone, and Go peers belong to each. Go
 * followers rely on every peer to pass blocks on, so no label counts while Go peers share in block gossip.
 *
 * @param areInForce whether any label counts
 * @param own the peers of this peer's zone
 * @param others the Grapevine peers of each other zone
 */
public record Zones(boolean areInForce, Group own, List<List<NetworkMember>> others) {
    static final Zones NONE = new Zones(false, Group.of(List.of(), List.of()), List.of());

    /** A peer states in its state info whether it can keep to zones. The revision cannot say so, because a peer without shared data announces a low one. */
    enum Support {
        NONE(0),
        FULL(1),
        /** The peer pushes blocks to Go peers, or has seen them get blocks by gossip. */
        WITHOUT_GO_PEERS(2);

        private static final ExtraProperty PROPERTY = new ExtraProperty(1006);
        private static final List<Support> ALL = List.of(values());

        private final int number;

        Support(int number) {
            this.number = number;
        }

        void putInto(Properties.Builder properties) {
            PROPERTY.put(properties, number);
        }

        static Support of(Properties properties) {
            return PROPERTY.among(properties, ALL, support -> support.number);
        }
    }

    /**
     * Some peers, in the order of their PKI-IDs.
     *
     * @param capable those that share our extensions
     * @param plain the others
     */
    public record Group(
            List<NetworkMember> all, List<NetworkMember> capable, List<NetworkMember> plain, Set<PkiId> ids) {
        static Group of(List<NetworkMember> capable, List<NetworkMember> plain) {
            List<NetworkMember> all = Stream.concat(capable.stream(), plain.stream())
                    .sorted(Comparator.comparing(NetworkMember::pkiId))
                    .toList();
            return new Group(
                    all, capable, plain, all.stream().map(NetworkMember::pkiId).collect(Collectors.toSet()));
        }
    }

    static Zones of(NetworkMember self, Group organisation, Function<NetworkMember, Support> supportOf) {
        List<NetworkMember> capable = organisation.capable();
        String ours = self.zone();
        boolean hasLabels = !ours.isEmpty()
                || capable.stream().anyMatch(member -> !member.zone().isEmpty());
        Predicate<Support> agrees = support -> support == Support.FULL
                || (support == Support.WITHOUT_GO_PEERS && organisation.plain().isEmpty());
        if (!hasLabels
                || !Stream.concat(Stream.of(self), capable.stream())
                        .map(supportOf)
                        .allMatch(agrees)) {
            return new Zones(false, organisation, List.of());
        }
        Map<String, List<NetworkMember>> byName =
                capable.stream().collect(Collectors.groupingBy(NetworkMember::zone, TreeMap::new, Collectors.toList()));
        List<NetworkMember> near = Objects.requireNonNullElse(byName.remove(ours), List.of());
        return new Zones(true, Group.of(near, organisation.plain()), List.copyOf(byName.values()));
    }

    /** Returns whether another peer is in this peer's zone. */
    public boolean isOwn(PkiId peer) {
        return own.ids().contains(peer);
    }
}
