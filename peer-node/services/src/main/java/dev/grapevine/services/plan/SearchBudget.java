package dev.grapevine.services.plan;

import org.jspecify.annotations.Nullable;

/**
 * The steps that the search for one plan may still take. Clients name policies of their own, and a small policy can stand for more combinations than anybody can look
 * at.
 *
 * <p>One plan may take 50 million steps, and all plans of a discovery request 800 million. A request that needs more is
 * refused.
 */
public final class SearchBudget {
    /** Steps of some nanoseconds each: a fraction of a second. */
    private static final long MAX_STEPS = 50_000_000;

    /** All plans of one request together may cost as much as this many of the hardest. */
    private static final int PLANS_PER_REQUEST = 16;

    private final @Nullable SearchBudget request;
    private long left;
    private boolean hasSampled;

    SearchBudget() {
        this(null, MAX_STEPS);
    }

    private SearchBudget(@Nullable SearchBudget request, long steps) {
        this.request = request;
        this.left = steps;
    }

    /** Returns a budget for all plans of a request, which one thread at a time may use. */
    public static SearchBudget ofRequest() {
        return new SearchBudget(null, PLANS_PER_REQUEST * MAX_STEPS);
    }

    /** Returns the budget of one search, whose steps count against this budget too. */
    SearchBudget forOneSearch() {
        return new SearchBudget(this, MAX_STEPS);
    }

    /** Notes that the search has left out combinations to save steps. */
    void noteSample() {
        hasSampled = true;
        if (request != null) {
            request.noteSample();
        }
    }

    boolean hasSampled() {
        return hasSampled;
    }

    /** Says that a plan would cost too much. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ExceededException() {
            super("the policies have too many combinations to look for endorsers", null, false, false);
        }
    }

    /** @throws ExceededException if so many steps are not left */
    void spend(long steps) {
        if (request != null) {
            request.spend(steps);
        }
        left -= steps;
        if (left < 0) {
            throw new ExceededException();
        }
    }
}
