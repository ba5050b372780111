package dev.grapevine.peer.agreement;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The peers that disagree with this peer, with one block for each. An entry stays until a comparison refutes it, also if its peer
 * becomes unreachable.
 *
 * <p>An entry is removed when either peer's result for the block changes, as after a rebuild. It is also removed when
 * the other peer is gone and another peer of its organisation agrees, or when that organisation is removed from the
 * channel.
 */
final class Disagreements {
    /** An organisation can issue any number of identities, so its oldest entry is evicted beyond this number. */
    private static final int PER_ORGANISATION = 8;

    private final MspId ownOrganisation;
    private final Map<PkiId, Disagreement> entries = new LinkedHashMap<>();

    Disagreements(MspId ownOrganisation, List<Disagreement> stored) {
        this.ownOrganisation = ownOrganisation;
        stored.forEach(entry -> entries.put(entry.witness().id(), entry));
    }

    List<Disagreement> all() {
        return List.copyOf(entries.values());
    }

    Optional<Disagreement> of(PkiId peer) {
        return Optional.ofNullable(entries.get(peer));
    }

    List<Disagreement> of(MspId organisation) {
        return entries.values().stream()
                .filter(entry -> entry.witness().organisation().equals(organisation))
                .toList();
    }

    void put(Disagreement entry) {
        entries.put(entry.witness().id(), entry);
        List<Disagreement> colleagues = of(entry.witness().organisation());
        if (colleagues.size() > PER_ORGANISATION) {
            Disagreement evicted = colleagues.stream()
                    .filter(other -> !isConfirmed(other))
                    .findFirst()
                    .orElse(colleagues.get(0));
            entries.remove(evicted.witness().id());
        }
    }

    void removeIf(Predicate<Disagreement> refuted) {
        entries.values().removeIf(refuted);
    }

    /** Applies this peer's present result for a block, and returns whether that result has changed. */
    boolean review(BlockResult own) {
        List<Disagreement> outdated = entries.values().stream()
                .filter(entry -> entry.block() == own.number() && !entry.own().equals(own))
                .toList();
        for (Disagreement entry : outdated) {
            if (entry.holdsFor(own, entry.theirs())) {
                put(new Disagreement(entry.witness(), own, entry.theirs(), false));
            } else {
                entries.remove(entry.witness().id());
            }
        }
        return !outdated.isEmpty();
    }

    /** Whether at least two other organisations have this result, which means that this peer has forked. */
    boolean isConfirmed(Disagreement entry) {
        return entry.hasKnownCause() && supporting(entry).limit(2).count() == 2;
    }

    /** Describes the fork that an entry shows; empty unless it is confirmed. */
    Optional<String> fork(Disagreement entry) {
        return Optional.of(entry)
                .filter(this::isConfirmed)
                .map(confirmed -> supporters(entry).stream().map(MspId::name).collect(Collectors.joining(" and "))
                        + " agree with each other and differ from this peer " + entry.description());
    }

    Optional<String> anyFork() {
        return entries.values().stream().flatMap(entry -> fork(entry).stream()).findFirst();
    }

    /** The other organisations that have this result. The own organisation does not count, because it probably runs the same software. */
    List<MspId> supporters(Disagreement entry) {
        return supporting(entry).sorted().toList();
    }

    private Stream<MspId> supporting(Disagreement entry) {
        return entries.values().stream()
                .filter(entry::matches)
                .map(other -> other.witness().organisation())
                .filter(organisation -> !organisation.equals(ownOrganisation))
                .distinct();
    }
}
