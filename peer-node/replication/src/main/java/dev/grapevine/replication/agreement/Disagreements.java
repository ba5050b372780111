package dev.grapevine.replication.agreement;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** The organisations that count for this peer unless they disagree. */
    private final Set<MspId> allies;

    /** Whether the last count has found a fork. */
    private boolean hasForked;

    /** The part that outlasts a restart. */
    record Stored(List<Disagreement> entries, Set<MspId> allies) {
        static final Stored NONE = new Stored(List.of(), Set.of());
    }

    Disagreements(MspId ownOrganisation, Stored stored) {
        this.allies = new HashSet<>(stored.allies());
        this.ownOrganisation = ownOrganisation;
        stored.entries().forEach(entry -> entries.put(entry.witness().id(), entry));
        this.hasForked = anyFork().isPresent();
    }

    Stored stored() {
        return entries.isEmpty() ? Stored.NONE : new Stored(all(), Set.copyOf(allies));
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

    /**
     * Gives this peer the benefit of the doubt. An organisation that is present counts for it until a comparison shows otherwise, so that a
     * minority gains nothing by responding first. Once this peer has forked, only {@link #agreed} adds an organisation.
     */
    void countPresent(Set<MspId> present, Set<MspId> configured) {
        if (entries.isEmpty()) {
            allies.clear();
        }
        if (!hasForked) {
            allies.addAll(present);
        }
        allies.retainAll(configured);
        hasForked = anyFork().isPresent();
    }

    /** Counts an organisation for this peer, if its equal block is not before the disputed ones. */
    void agreed(MspId organisation, long block) {
        if (entries.values().stream().filter(this::isConfirmed).allMatch(entry -> entry.block() <= block)) {
            allies.add(organisation);
        }
    }

    /** Whether at least two other organisations have this result. */
    boolean isConfirmed(Disagreement entry) {
        return entry.hasKnownCause() && supporting(entry).limit(2).count() == 2;
    }

    /** Describes the fork that an entry shows; empty unless it is confirmed, and more organisations have its result than side with this peer. */
    Optional<String> fork(Disagreement entry) {
        return Optional.of(entry)
                .filter(this::isConfirmed)
                .filter(confirmed -> supporting(confirmed).count() > ownSide())
                .map(confirmed -> supporters(entry).stream().map(MspId::name).collect(Collectors.joining(" and "))
                        + " agree with each other and differ from this peer " + entry.description());
    }

    private long ownSide() {
        return 1
                + allies.stream()
                        .filter(ally -> !ally.equals(ownOrganisation) && of(ally).isEmpty())
                        .count();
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
