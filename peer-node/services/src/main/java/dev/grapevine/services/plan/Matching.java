package dev.grapevine.services.plan;

import java.util.Arrays;

/** Pairs things of two kinds, each used once at most, as many as possible (augmenting paths). */
final class Matching {
    private static final int NONE = -1;

    /** Whether an element of the left side may be matched with an element of the right side. */
    @FunctionalInterface
    interface Fit {
        boolean test(int left, int right);
    }

    private final int[] partners;

    private Matching(int rights) {
        this.partners = new int[rights];
        Arrays.fill(partners, NONE);
    }

    /** The partner on the left of each on the right, or a negative number. */
    static int[] best(int lefts, int rights, Fit fit) {
        return best(lefts, rights, (left, right) -> false, fit);
    }

    /**
     * As the other.
     *
     * @param better which pairs to prefer, where that costs none
     */
    static int[] best(int lefts, int rights, Fit better, Fit fit) {
        Matching matching = new Matching(rights);
        boolean[] placed = new boolean[lefts];
        for (int left = 0; left < lefts; left++) {
            placed[left] = matching.place(left, better, new boolean[rights]);
        }
        for (int left = 0; left < lefts; left++) {
            if (!placed[left]) {
                matching.place(left, fit, new boolean[rights]);
            }
        }
        return matching.partners;
    }

    /** Whether everything on the left finds a partner. */
    static boolean isComplete(int lefts, int rights, Fit fit) {
        Matching matching = new Matching(rights);
        for (int left = 0; left < lefts; left++) {
            if (!matching.place(left, fit, new boolean[rights])) {
                return false;
            }
        }
        return true;
    }

    /** Whether another place can be found for it, moving others if need be. Whoever has a place keeps one. */
    private boolean place(int left, Fit fit, boolean[] tried) {
        for (int right = 0; right < partners.length; right++) {
            if (!tried[right] && fit.test(left, right)) {
                tried[right] = true;
                if (partners[right] == NONE || place(partners[right], fit, tried)) {
                    partners[right] = left;
                    return true;
                }
            }
        }
        return false;
    }
}
