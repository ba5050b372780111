package dev.grapevine.discovery;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The peers that a peer asks and tells, in both protocols. On the loop only.
 *
 * <p>Of those who share our extensions it is the neighbours on the ring of probes: a link with them is needed anyhow, and along the ring
 * everything reaches everybody in few steps; random peers would soon make each a link with nearly all others, for two TLS handshakes' work
 * each. Plain Fabric peers are told directly what each of us says of itself, since nobody else passes it on to them.
 */
public record Neighbourhood(NodePorts ports) {
    /** Members that are looked at to find one of our organisation. */
    private static final int LOOKED_AT = 500;

    /** Plain peers that are told something directly; among more, they pass it on to the others. */
    private static final int TOLD_DIRECTLY = 100;

    /** Plain peers reach each other by passing on if there are so many times as many of them as of others. */
    private static final int MAJORITY = 2;

    /** Those let through that we have a link with; while there are none, as at the start, all that are let through. */
    public List<NetworkMember> of(Predicate<NetworkMember> eligible) {
        List<NetworkMember> neighbours = all().stream().filter(eligible).toList();
        List<NetworkMember> linked = neighbours.stream()
                .filter(peer -> ports.comm().connection(peer.pkiId()).isPresent())
                .toList();
        return linked.isEmpty() ? neighbours : linked;
    }

    /**
     * A peer to ask for missing data: a neighbour or, every other time if no neighbour is of our organisation, a peer that is; only such a
     * peer may tell us of our peers without an external endpoint. Empty if no peer is eligible.
     */
    public Optional<NetworkMember> partner(Predicate<NetworkMember> eligible) {
        RandomGenerator random = ports.scheduler().random();
        List<NetworkMember> near = of(eligible);
        boolean lookFurther = near.stream().noneMatch(this::isOurs) && (near.isEmpty() || random.nextBoolean());
        return (lookFurther ? oneOfOurs(eligible, random) : Optional.<NetworkMember>empty())
                .or(() -> PeerSelection.pick(near, 1, random).stream().findFirst());
    }

    private Optional<NetworkMember> oneOfOurs(Predicate<NetworkMember> eligible, RandomGenerator random) {
        List<NetworkMember> alive = ports.membership().extended();
        int from = alive.isEmpty() ? 0 : random.nextInt(alive.size());
        for (int step = 0; step < Math.min(alive.size(), LOOKED_AT); step++) {
            NetworkMember member = alive.get((from + step) % alive.size());
            if (isOurs(member) && eligible.test(member)) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    /** Whether there are so many plain peers that what is pushed as Fabric does, to some random peers, reaches all of them. */
    public boolean isMostlyPlain() {
        return ports.membership().plain().size()
                > MAJORITY * ports.membership().extended().size();
    }

    /** The plain peers that get our own alive messages directly, unless plain peers are the great majority. */
    public List<NetworkMember> toldDirectly(Predicate<NetworkMember> eligible) {
        return some(ports.membership().plain(), eligible, TOLD_DIRECTLY);
    }

    /**
     * The plain peers to ask now for their members: several, as Fabric does. But where other peers share our extensions, one such peer
     * asks one plain peer each time, and tells the rest of the differences.
     */
    public List<NetworkMember> plainPartners(Predicate<NetworkMember> eligible, int most) {
        int sharing = ports.membership().extended().size();
        if (sharing == 0) {
            return some(ports.membership().plain(), eligible, most);
        }
        return ports.scheduler().random().nextInt(sharing + 1) == 0
                ? some(ports.membership().plain(), eligible, 1)
                : List.of();
    }

    private List<NetworkMember> some(List<NetworkMember> peers, Predicate<NetworkMember> eligible, int most) {
        return PeerSelection.pick(
                peers.stream().filter(eligible).toList(),
                most,
                ports.scheduler().random());
    }

    private boolean isOurs(NetworkMember member) {
        return ports.isOwnOrganisation(member.pkiId());
    }

    /** Whether all neighbours are let through, so that what is told to these alone still goes all the way round. */
    public boolean isOpenTo(Predicate<NetworkMember> eligible) {
        return all().stream().allMatch(eligible);
    }

    private List<NetworkMember> all() {
        return ports.membership().neighbours().stream()
                .flatMap(peer -> ports.membership().lookup(peer).stream())
                .toList();
    }
}
