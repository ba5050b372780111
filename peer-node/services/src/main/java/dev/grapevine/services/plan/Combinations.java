package dev.grapevine.services.plan;

import dev.grapevine.crypto.policy.Demand;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * The combinations of groups that satisfy policies: all combinations, as long as there are few. Of more, some are chosen, the smallest in any case.
 * The same policies and groups always give the same combinations.
 */
record Combinations(Groups groups, SearchBudget budget) {
    /** Fabric goes up to 10,000 for each rule. A majority of eleven organisations has 462. */
    static final int LIMIT = 500;

    /** Combinations that are looked at before some are chosen instead. */
    private static final int MAX_VISITS = 20 * LIMIT;

    private static final Comparator<Layout> FEWEST = Comparator.comparingInt(Layout::size);

    /** The combinations that satisfy all policies, the smallest first; one endorsement can count for several policies. */
    List<Layout> of(List<? extends Policy> policies) {
        Set<List<Layout>> each = new LinkedHashSet<>();
        policies.forEach(policy -> each.add(of(policy.demand())));
        return each.stream().reduce(this::merge).orElse(List.of()).stream()
                .filter(layout -> holds(layout, policies))
                .toList();
    }

    /**
     * Whether there are enough different peers, and a validating peer would be content with them. Fabric's evaluation lets each rule take all
     * endorsements that fit, so an
     * endorsement that "A or B" does not need is lost to the "A" beside it.
     */
    private boolean holds(Layout layout, List<? extends Policy> policies) {
        List<Signatory> endorsers = groups.fill(layout);
        return endorsers.size() == layout.size()
                && policies.stream()
                        .allMatch(policy -> policy.evaluate(endorsers).isEmpty());
    }

    private List<Layout> merge(List<Layout> some, List<Layout> others) {
        int share = some.size() * others.size() > MAX_VISITS ? (int) Math.sqrt(MAX_VISITS) : LIMIT;
        List<Layout> fewOthers = few(others, share);
        Set<Layout> merged = new LinkedHashSet<>();
        for (Layout one : few(some, share)) {
            for (Layout other : fewOthers) {
                budget.spend((long) (one.size() + 1) * (other.size() + 1));
                merged.add(one.merge(other, groups));
            }
        }
        merged.removeIf(layout -> !groups.mayFill(layout));
        return smallest(merged);
    }

    private List<Layout> of(Demand demand) {
        if (demand instanceof Demand.OutOf outOf) {
            List<List<Layout>> parts = new ArrayList<>();
            outOf.parts().forEach(part -> parts.add(of(part)));
            return outOf(outOf.needed(), parts);
        }
        int group = demand instanceof Demand.SignedBy one ? groups.of(one.principal()) : Groups.NONE;
        return group == Groups.NONE ? List.of() : List.of(Layout.of(group));
    }

    private List<Layout> outOf(int wanted, List<List<Layout>> parts) {
        int needed = wanted - Collections.frequency(parts, List.of(Layout.NOBODY));
        if (needed <= 0) {
            return List.of(Layout.NOBODY);
        }
        Map<List<Layout>, List<List<Layout>>> alike = new LinkedHashMap<>();
        parts.stream()
                .filter(part -> !part.isEmpty() && !part.get(0).equals(Layout.NOBODY))
                .forEach(part ->
                        alike.computeIfAbsent(part, first -> new ArrayList<>()).add(part));
        List<List<Layout>> possible =
                alike.values().stream().flatMap(List::stream).toList();
        if (needed > Math.min(possible.size(), groups.peers())) {
            return List.of();
        }
        Search search = new Search(possible);
        if (!search.all(0, needed, Layout.NOBODY)) {
            budget.noteSample();
            search.some(needed);
        }
        return smallest(search.found);
    }

    /** Removes the combinations that ask for more than another combination does. */
    private List<Layout> smallest(Set<Layout> layouts) {
        List<Layout> sorted = few(layouts, LIMIT);
        List<Layout> smallest = new ArrayList<>();
        for (Layout layout : sorted) {
            budget.spend(smallest.size());
            if (smallest.stream().noneMatch(other -> asksForMore(layout, other))) {
                smallest.add(layout);
            }
        }
        return smallest;
    }

    /** Of two different combinations of equal size, one can ask for more only if some groups are parts of others. */
    private boolean asksForMore(Layout layout, Layout other) {
        if (layout.size() == other.size() && !groups.areNested()) {
            return false;
        }
        budget.spend(layout.size());
        return layout.implies(other, groups);
    }

    /** At most so many, with the smallest first. Among equals chance decides, so that no organisation is always left out. */
    private List<Layout> few(Collection<Layout> layouts, int most) {
        List<Layout> chosen = new ArrayList<>(layouts);
        if (chosen.size() > most) {
            budget.noteSample();
            Collections.shuffle(chosen, new Random(0));
        }
        chosen.sort(FEWEST);
        return chosen.subList(0, Math.min(most, chosen.size()));
    }

    /** The search for combinations of so many out of some parts. Equal parts lie side by side. */
    private final class Search {
        private final List<List<Layout>> parts;
        private final Set<Layout> found = new LinkedHashSet<>();
        private int visits;

        Search(List<List<Layout>> parts) {
            this.parts = parts;
        }

        /**
         * Finds all combinations.
         *
         * @param from the first part that is still free
         * @param needed how many more to take
         * @param begun what has been taken
         * @return false if there are too many
         */
        boolean all(int from, int needed, Layout begun) {
            if (needed == 0) {
                found.add(begun);
                return found.size() <= LIMIT;
            }
            for (int part = from; part <= parts.size() - needed; part++) {
                // An equal sub-policy gives the combinations that its predecessor has given already.
                boolean repeated = part > from && parts.get(part).equals(parts.get(part - 1));
                if (!repeated && !allWith(part, needed, begun)) {
                    return false;
                }
            }
            return true;
        }

        private boolean allWith(int part, int needed, Layout begun) {
            for (Layout next : parts.get(part)) {
                visits++;
                budget.spend(begun.size() + next.size());
                Layout together = begun.and(next);
                if (visits > MAX_VISITS || (groups.mayFill(together) && !all(part + 1, needed - 1, together))) {
                    return false;
                }
            }
            return true;
        }

        /** Finds some, by chance; the first time with the smallest choice of each part. */
        void some(int needed) {
            Random random = new Random(0);
            found.clear();
            List<List<Layout>> shuffled = new ArrayList<>(parts);
            shuffled.sort(Comparator.comparingInt(part -> part.get(0).size()));
            for (int round = 0; round < LIMIT; round++) {
                Layout begun = Layout.NOBODY;
                int missing = needed;
                for (int part = 0; part < shuffled.size() && missing > 0; part++) {
                    List<Layout> choice = shuffled.get(part);
                    budget.spend(begun.size() + 1);
                    Layout together = begun.and(choice.get(round == 0 ? 0 : random.nextInt(choice.size())));
                    if (groups.mayFill(together)) {
                        begun = together;
                        missing--;
                    }
                }
                if (missing == 0) {
                    found.add(begun);
                }
                Collections.shuffle(shuffled, random);
            }
        }
    }
}
