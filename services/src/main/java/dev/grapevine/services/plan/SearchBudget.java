package dev.grapevine.services.plan;

/**
 * The steps that the search for one plan may still take. Clients name policies of their own, and a small policy can stand for more combinations than anybody can look
 * at.
 */
final class SearchBudget {
    /** Steps of some nanoseconds each: a fraction of a second. */
    private static final long MAX_STEPS = 50_000_000;

    private long left = MAX_STEPS;

    /** Says that a plan would cost too much. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ExceededException() {
            super("the policies have too many combinations to look for endorsers", null, false, false);
        }
    }

    /** @throws ExceededException if so many steps are not left */
    void spend(long steps) {
        left -= steps;
        if (left < 0) {
            throw new ExceededException();
        }
    }
}
