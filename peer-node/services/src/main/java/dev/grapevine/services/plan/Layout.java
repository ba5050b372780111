package dev.grapevine.services.plan;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** A combination of groups: from each, as many different peers as it is named times. Immutable. */
final class Layout {
    static final Layout NOBODY = new Layout(new int[0]);

    private final int[] groups;

    private Layout(int[] groups) {
        this.groups = groups;
    }

    static Layout of(int group) {
        return new Layout(new int[] {group});
    }

    /** Number of endorsements. */
    int size() {
        return groups.length;
    }

    int group(int index) {
        return groups[index];
    }

    /** Both layouts together, each with peers of its own. */
    Layout and(Layout other) {
        int[] together = Arrays.copyOf(groups, groups.length + other.groups.length);
        System.arraycopy(other.groups, 0, together, groups.length, other.groups.length);
        Arrays.sort(together);
        return new Layout(together);
    }

    /**
     * The smallest combination that contains both, where one peer may stand for a member of either.
     *
     * @param all the groups that the numbers stand for
     */
    Layout merge(Layout other, Groups all) {
        int[] partners = Matching.best(
                size(),
                other.size(),
                (own, its) -> groups[own] == other.groups[its],
                (own, its) ->
                        all.contains(groups[own], other.groups[its]) || all.contains(other.groups[its], groups[own]));
        int[] merged = groups.clone();
        Layout rest = NOBODY;
        for (int its = 0; its < partners.length; its++) {
            int group = other.groups[its];
            if (partners[its] < 0) {
                rest = rest.and(of(group));
            } else if (all.contains(groups[partners[its]], group)) {
                merged[partners[its]] = group;
            }
        }
        return new Layout(merged).and(rest);
    }

    /** Whether peers that satisfy this layout satisfy the other layout as well. */
    boolean implies(Layout other, Groups all) {
        return other.size() <= size()
                && Matching.isComplete(
                        other.size(), size(), (its, own) -> all.contains(other.groups[its], groups[own]));
    }

    /** How many peers of each group. */
    Map<Integer, Integer> quantities() {
        Map<Integer, Integer> quantities = new TreeMap<>();
        for (int group : groups) {
            quantities.merge(group, 1, Integer::sum);
        }
        return quantities;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Layout that && Arrays.equals(groups, that.groups);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(groups);
    }

    @Override
    public String toString() {
        return Arrays.toString(groups);
    }
}
