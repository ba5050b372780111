package dev.grapevine.ledger.query;

/** The work that a selector has spent on one document. A scan can pause between documents only, so the work for one has to be bounded. */
final class Effort {
    private static final int MAX_COMPARISONS = 5_000_000;

    /** About the number of steps after which PCRE gives up. */
    private static final int REGEX_STEPS = 10_000_000;

    private long comparisons;
    private int regexSteps;

    /** Counts comparisons, and refuses the query if there are too many. */
    void compare(int count) {
        comparisons += count;
        if (comparisons > MAX_COMPARISONS) {
            throw new QueryException(
                    "the selector needs more than " + MAX_COMPARISONS + " comparisons for one document");
        }
    }

    /** Counts a step of a regular expression; returns false once the steps are used up. */
    boolean regexStep() {
        if (regexSteps == REGEX_STEPS) {
            return false;
        }
        regexSteps++;
        return true;
    }
}
