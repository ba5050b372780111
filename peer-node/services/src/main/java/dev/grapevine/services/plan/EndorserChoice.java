package dev.grapevine.services.plan;

import dev.grapevine.proto.PkiId;
import dev.grapevine.services.VisiblePeer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the endorsers of one transaction by a plan, and anew whenever their standings change. Immutable.
 *
 * <p>A plan lists at most 500 layouts (combinations of endorsers), which is a small sample for a majority of 50 organisations. So the gateway
 * also starts from all working peers, and drops the lowest-ranked peers for as long as the rest satisfy the policies. If a policy names a peer in
 * several rules, an additional endorsement can make Fabric's greedy evaluation fail. The gateway then tries all subsets of up to ten peers, and
 * may miss a combination among more.
 */
public final class EndorserChoice {

    private final List<VisiblePeer> peers;
    private final Optional<PolicyCheck> policies;
    private final List<Map<String, Integer>> layouts;

    /** The members of each group, by their positions among the peers. */
    private final Map<String, BitSet> groups = new HashMap<>();

    EndorserChoice(EndorsementPlan plan, List<VisiblePeer> present, Random random) {
        this.policies = plan.policies();
        this.peers = policies.map(check -> present.stream().filter(check::names).toList())
                .orElse(present);
        this.layouts = new ArrayList<>(plan.layouts());
        Collections.shuffle(layouts, random);
        Map<PkiId, Integer> positions = new HashMap<>();
        for (int position = 0; position < peers.size(); position++) {
            positions.put(peers.get(position).pkiId(), position);
        }
        plan.groups().forEach((group, members) -> {
            BitSet found = new BitSet();
            for (VisiblePeer member : members) {
                Integer position = positions.get(member.pkiId());
                if (position != null) {
                    found.set(position);
                }
            }
            groups.put(group, found);
        });
    }

    private BitSet members(String group) {
        BitSet members = groups.get(group);
        return members == null ? new BitSet() : members;
    }

    /** Returns the peers that the plan offers, in the order in which they are to be asked. */
    public List<VisiblePeer> endorsers() {
        return offered().stream().mapToObj(peers::get).toList();
    }

    /** Returns the members of those groups of the layouts that have such a peer. */
    public List<VisiblePeer> inGroupsWith(Predicate<VisiblePeer> wanted) {
        BitSet all = new BitSet();
        groups.values().stream()
                .filter(members -> members.stream().mapToObj(peers::get).anyMatch(wanted))
                .forEach(all::or);
        return all.stream().mapToObj(peers::get).toList();
    }

    private BitSet offered() {
        BitSet all = new BitSet();
        all.set(0, peers.size(), !hasAllLayouts());
        groups.values().forEach(all::or);
        return all;
    }

    private boolean hasAllLayouts() {
        return policies.filter(PolicyCheck::exceedsLayouts).isEmpty();
    }

    /** Returns the offered peers, without the groups that have endorsed as often as any layout needs. */
    public List<VisiblePeer> stillUseful(Predicate<VisiblePeer> hasEndorsed) {
        if (policies.filter(PolicyCheck::hasRivalRules).isPresent()) {
            return peers;
        }
        Map<String, Integer> most = new HashMap<>();
        layouts.forEach(layout -> layout.forEach((group, quantity) -> most.merge(group, quantity, Math::max)));
        BitSet useful = offered();
        most.forEach((group, quantity) -> {
            BitSet members = members(group);
            boolean sharesPeers =
                    groups.values().stream().filter(members::intersects).count() > 1;
            if (!sharesPeers
                    && members.stream().mapToObj(peers::get).filter(hasEndorsed).count() >= quantity) {
                useful.andNot(members);
            }
        });
        return useful.stream().mapToObj(peers::get).toList();
    }

    /**
     * Returns peers that suffice, in the order that their endorsements must have. It includes a standing only if the better ones do not suffice.
     *
     * @param worst the last standing that may be chosen
     */
    public Optional<List<VisiblePeer>> choose(Function<VisiblePeer, Standing> standingOf, Standing worst) {
        List<Standing> standings = peers.stream().map(standingOf).toList();
        for (Standing limit : EnumSet.range(Standing.ENDORSED, worst)) {
            Optional<List<VisiblePeer>> found =
                    standings.contains(limit) ? new Usable(standings, limit).cheapest() : Optional.empty();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** @param isAfresh whether the layout wastes all endorsements so far. As in Fabric, the first endorser's organisation is preferred */
    private record Offer(Map<String, Integer> layout, boolean isAfresh, long cost) {
        static final Comparator<Offer> BEST_FIRST =
                Comparator.comparing(Offer::isAfresh).thenComparingLong(Offer::cost);
    }

    /** The peers down to one standing. */
    private final class Usable {
        private final List<Standing> standings;
        private final List<Integer> ranked = new ArrayList<>();

        /** The costs of each group's members, in ascending order. */
        private final Map<String, long[]> costs = new HashMap<>();

        Usable(List<Standing> standings, Standing limit) {
            this.standings = standings;
            for (int peer = 0; peer < peers.size(); peer++) {
                if (standings.get(peer).isAtLeast(limit)) {
                    ranked.add(peer);
                }
            }
            ranked.sort(Comparator.comparing(standings::get));
            groups.forEach((group, members) -> costs.put(group, costsOf(members, limit)));
        }

        private long[] costsOf(BitSet members, Standing limit) {
            long[] each = new long[members.cardinality()];
            int usable = 0;
            for (int peer = members.nextSetBit(0); peer >= 0; peer = members.nextSetBit(peer + 1)) {
                if (standings.get(peer).isAtLeast(limit)) {
                    each[usable++] = standings.get(peer).cost();
                }
            }
            Arrays.sort(each, 0, usable);
            return Arrays.copyOf(each, usable);
        }

        private Optional<List<VisiblePeer>> cheapestLayout() {
            List<Offer> offers = new ArrayList<>();
            layouts.forEach(layout -> offer(layout).ifPresent(offers::add));
            offers.sort(Offer.BEST_FIRST);
            for (Offer offer : offers) {
                Optional<List<VisiblePeer>> found = fill(offer.layout());
                if (found.isPresent() && (policies.isEmpty() || policies.get().accepts(found.get()))) {
                    return found;
                }
            }
            return Optional.empty();
        }

        Optional<List<VisiblePeer>> cheapest() {
            Optional<List<VisiblePeer>> planned = cheapestLayout();
            if (planned.isPresent() && (hasAllLayouts() || ranked.size() == peers.size())) {
                return planned;
            }
            Optional<List<VisiblePeer>> searched = policies.flatMap(
                    check -> check.search(ranked.stream().map(peers::get).toList()));
            return Stream.concat(planned.stream(), searched.stream()).min(Comparator.comparingLong(this::cost));
        }

        private long cost(List<VisiblePeer> chosen) {
            Set<PkiId> ids = chosen.stream().map(VisiblePeer::pkiId).collect(Collectors.toSet());
            return ranked.stream()
                    .filter(peer -> ids.contains(peers.get(peer).pkiId()))
                    .mapToLong(peer -> standings.get(peer).cost())
                    .sum();
        }

        private Optional<Offer> offer(Map<String, Integer> layout) {
            long cost = 0;
            boolean isAfresh = true;
            for (Map.Entry<String, Integer> group : layout.entrySet()) {
                long[] each = costs.get(group.getKey());
                if (each == null || each.length < group.getValue()) {
                    return Optional.empty();
                }
                for (int member = 0; member < group.getValue(); member++) {
                    cost += each[member];
                    isAfresh &= each[member] != Standing.ENDORSED.cost();
                }
            }
            return Optional.of(new Offer(layout, isAfresh, cost));
        }

        /** A peer in several groups takes only one place. */
        private Optional<List<VisiblePeer>> fill(Map<String, Integer> layout) {
            List<BitSet> places = new ArrayList<>();
            layout.forEach((group, quantity) -> places.addAll(Collections.nCopies(quantity, members(group))));
            int[] ranks = Matching.best(
                    ranked.size(),
                    places.size(),
                    (rank, place) -> places.get(place).get(ranked.get(rank)));
            List<VisiblePeer> chosen = new ArrayList<>(ranks.length);
            for (int rank : ranks) {
                if (rank < 0) {
                    return Optional.empty();
                }
                chosen.add(peers.get(ranked.get(rank)));
            }
            return Optional.of(List.copyOf(chosen));
        }
    }
}
